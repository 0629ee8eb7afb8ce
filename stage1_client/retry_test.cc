// A client with a deadline and with retries. It sends a request again only if
// that is safe, and otherwise says that it does not know the outcome.
#include <future>
#include <optional>
#include <string>

#include <Poco/Net/ServerSocket.h>
#include <Poco/Net/StreamSocket.h>

#include "client/client.h"
#include "server/api.h"
#include "server/server.h"
#include "tests/support/equal.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::retry_test {

// Each test gets a new Fixture, and uses its members as its own.
struct Fixture : Test {
  void start_server() {
    server.emplace(ServerOptions{.id = 1});
    api.emplace(*server, address);
  }

  void stop_server() {
    api.reset();
    server.reset();
  }

  // Plays a server that gets one request, and crashes before it responds.
  void crash_during_the_next_request() const {
    Poco::Net::ServerSocket listener{Poco::Net::SocketAddress(address)};
    Poco::Net::StreamSocket connection = listener.acceptConnection();
    char request[1024];
    connection.receiveBytes(request, sizeof request);
    listener.close();
  }

  const ReservedPort port;  // a free port, which the kernel picks
  const std::string address = port.address();
  std::optional<Server> server;
  std::optional<Api> api;
  Client alice{address, /*timeout_ms=*/60'000};
  Client bob{address, /*timeout_ms=*/60'000};
};

TEST(a_client_connects_again_after_a_restart) {
  start_server();
  alice.put("color", "blue");

  stop_server();
  start_server();

  ASSERT_EQUAL(Outcome::kDone, alice.put("color", "green").outcome);
}

// No connection means that no server has seen the request.
TEST(without_a_server_a_write_is_certainly_not_executed) {
  Client impatient(address, /*timeout_ms=*/300);

  ASSERT_EQUAL(Outcome::kNotExecuted, impatient.put("color", "blue").outcome);
}

// The kernel accepts connections also for a process that is frozen.
TEST(a_deadline_ends_the_wait_for_a_frozen_server) {
  const Poco::Net::ServerSocket frozen{Poco::Net::SocketAddress(address)};
  Client impatient(address, /*timeout_ms=*/1000);

  ASSERT_EQUAL(Outcome::kUnknown, impatient.put("color", "blue").outcome);
}

// A read changes nothing, so it may run twice.
TEST(a_read_without_a_response_is_sent_again) {
  std::future<Reply> reply =
      std::async(std::launch::async, [this] { return alice.get("color"); });

  crash_during_the_next_request();
  start_server();

  ASSERT_EQUAL("not_found", reply.get().error);
}

// A write that runs twice could undo another client's write (§8).
TEST(a_write_without_a_response_is_not_sent_again) {
  std::future<Reply> reply = std::async(
      std::launch::async, [this] { return alice.put("color", "blue"); });

  crash_during_the_next_request();
  start_server();

  ASSERT_EQUAL(Outcome::kUnknown, reply.get().outcome);
  ASSERT_EQUAL(std::nullopt, server->read("color"));
}

// Still wrong: no client can repair a server that forgets.
TEST(after_a_restart_two_clients_hold_one_lock) {
  start_server();
  ASSERT_EQUAL(Outcome::kDone,
               alice.cas("lock", std::nullopt, "alice").outcome);

  stop_server();
  start_server();

  ASSERT_EQUAL(Outcome::kDone, bob.cas("lock", std::nullopt, "bob").outcome);
}

}  // namespace raft::retry_test
