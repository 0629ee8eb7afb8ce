// One server and its clients, over real TCP connections: what they can do, and
// what they can't yet.
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "client/client.h"
#include "server/api.h"
#include "server/server.h"
#include "tests/support/equal.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::single_server_test {

// Each test gets a new Fixture, and uses its members as its own.
struct Fixture : Test {
  void setUp() override { start_server(); }

  void start_server() {
    server.emplace(ServerOptions{.id = 1});
    api.emplace(*server, address);
  }

  void stop_server() {
    api.reset();
    server.reset();
  }

  const ReservedPort port;  // a free port, which the kernel picks
  const std::string address = port.address();
  std::optional<Server> server;
  std::optional<Api> api;
  Client alice{address};
  Client bob{address};
};

TEST(one_client_reads_what_another_has_written) {
  alice.put("color", "blue");

  ASSERT_EQUAL("blue", bob.get("color").value);
}

TEST(a_deleted_key_is_not_found) {
  alice.put("color", "blue");
  ASSERT_EQUAL("blue", bob.get("color").value);

  alice.remove("color");

  ASSERT_EQUAL(Outcome::kNotFoundOrMismatch, bob.get("color").outcome);
}

// A newline ends a request, so JSON must escape the one in this value.
TEST(a_value_may_have_a_newline) {
  alice.put("poem", "roses\nare red");

  ASSERT_EQUAL("roses\nare red", bob.get("poem").value);
}

// Compare-and-swap makes a lock: it sets the key only if that is still absent.
TEST(a_lock_that_is_taken_names_its_holder) {
  alice.cas("lock", std::nullopt, "alice");

  const Reply reply = bob.cas("lock", std::nullopt, "bob");

  ASSERT_EQUAL(Outcome::kNotFoundOrMismatch, reply.outcome);
  ASSERT_EQUAL("alice", reply.value);
}

// Each connection has a thread of its own, but the store has a mutex. Without
// it, this test would fail only rarely; --config=tsan finds such a race.
TEST(of_ten_clients_at_once_only_one_gets_the_lock) {
  std::vector<std::future<Reply>> replies;
  for (int i = 0; i < 10; ++i) {
    replies.push_back(std::async(std::launch::async, [this] {
      return Client(address).cas("lock", std::nullopt, "taken");
    }));
  }

  int winners = 0;
  for (std::future<Reply>& reply : replies) {
    if (reply.get().outcome == Outcome::kDone) ++winners;
  }

  ASSERT_EQUAL(1, winners);
}

// Still wrong: the client has no deadline, up to which it could try again.
TEST(a_client_that_finds_no_server_gives_up) {
  stop_server();

  ASSERT_EQUAL(Outcome::kNotExecuted, alice.put("color", "blue").outcome);
}

// Still wrong: the data is only in the server's memory.
TEST(a_restart_loses_all_data) {
  alice.put("color", "blue");
  ASSERT_EQUAL("blue", server->read("color"));

  stop_server();
  start_server();

  ASSERT_EQUAL(std::nullopt, server->read("color"));
}

}  // namespace raft::single_server_test
