// Connections to names, with a name server that does not answer; and with a
// kernel that picks an unlucky port.
#include "common/net/socket/resolve.h"

#include <atomic>
#include <cstring>
#include <dlfcn.h>
#include <netdb.h>
#include <semaphore>
#include <sys/wait.h>
#include <unistd.h>

#include "common/net/http/http_connection.h"
#include "common/net/lines/line_connection.h"
#include "common/net/socket/socket.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace {

// The name server answers when a test releases this.
std::counting_semaphore<> answers(0);
std::atomic<int> questions = 0;

// The client's end of a connection gets the address that it connects to.
bool picks_the_servers_port = false;

}  // namespace

// In place of the C library's: asks it for all names but two.
extern "C" int getaddrinfo(const char* node,
                           const char* service,
                           const addrinfo* hints,
                           addrinfo** result) {
  if (node != nullptr && std::strcmp(node, "silent.test") == 0) {
    ++questions;
    answers.acquire();
    node = "127.0.0.1";
  }
  using Function = decltype(&getaddrinfo);
  const auto real = reinterpret_cast<Function>(dlsym(RTLD_NEXT, "getaddrinfo"));
  if (node != nullptr && std::strcmp(node, "three.test") == 0) {
    for (const char* address : {"::1", "127.0.0.2"}) {
      real(address, service, hints, result);
      while (*result != nullptr) result = &(*result)->ai_next;
    }
    node = "127.0.0.1";
  }
  return real(node, service, hints, result);
}

extern "C" int connect(int socket, const sockaddr* address, socklen_t size) {
  if (picks_the_servers_port) raft::bind_to(socket, address, size);
  const auto real =
      reinterpret_cast<decltype(&connect)>(dlsym(RTLD_NEXT, "connect"));
  return real(socket, address, size);
}

namespace raft::resolve_test {

using namespace std::string_literals;

constexpr char kSilent[] = "silent.test:7001";

// Other servers, which can be reached, are to be tried in that time.
TEST(a_connection_does_not_wait_for_a_name_server_past_its_deadline) {
  const std::string expected =
      "cannot connect to "s + kSilent + ": the look-up of its name timed out";

  CPPUNIT_ASSERT_EQUAL(
      expected,
      LineConnection::connect(kSilent, deadline_in_ms(20)).error().message);
  CPPUNIT_ASSERT_EQUAL(
      expected,
      HttpConnection::connect(kSilent, deadline_in_ms(20)).error().message);
  answers.release();
}

// A node tries to reach another one many times a second.
TEST(a_name_is_looked_up_once_at_a_time) {
  const int before = questions;
  for (int i = 0; i < 10; ++i) {
    CPPUNIT_ASSERT(!resolve(kSilent, deadline_in_ms(1)));
  }
  answers.release();

  const auto address = resolve(kSilent, Deadline::max());

  CPPUNIT_ASSERT_EQUAL("127.0.0.1:7001"s, address->front().toString());
  CPPUNIT_ASSERT_EQUAL(before + 1, questions.load());
}

#ifndef __SANITIZE_THREAD__  // It forbids new threads after such a fork().
// `client lock` forks after it has tried all servers' names.
TEST(a_child_process_does_not_wait_for_a_look_up_of_its_parent) {
  CPPUNIT_ASSERT(!resolve(kSilent, deadline_in_ms(1)));
  wait_until("the parent's question", [] { return questions > 0; });

  const pid_t child = ::fork();
  answers.release();
  if (child == 0) ::_exit(resolve(kSilent, deadline_in_ms(30'000)) ? 0 : 1);

  int status = -1;
  ::waitpid(child, &status, 0);
  CPPUNIT_ASSERT_EQUAL(0, status);
}
#endif

// The network may be back before the name server is.
TEST(last_address_of_a_name_counts_while_no_name_server_answers) {
  answers.release();
  CPPUNIT_ASSERT(resolve(kSilent, Deadline::max()));

  const auto address = resolve(kSilent, deadline_in_ms(20));

  CPPUNIT_ASSERT_EQUAL("127.0.0.1:7001"s, address->front().toString());
  answers.release();
}

// With a deadline that has passed, too.
TEST(an_address_needs_no_name_server) {
  for (const std::string address : {"127.0.0.1:7001", "[::1]:7001"}) {
    const auto resolved = resolve(address, Clock::now());
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, resolved->size());
    CPPUNIT_ASSERT_EQUAL(address, resolved->front().toString());
  }
}

// A server listens on one of them, whichever that is.
TEST(all_addresses_of_a_name_are_tried) {
  for (const std::string host : {"127.0.0.1", "127.0.0.2", "[::1]"}) {
    const auto server = listen_on(host + ":0");
    const std::string name =
        "three.test:" + std::to_string(server->address().port());
    CPPUNIT_ASSERT_MESSAGE(
        host, LineConnection::connect(name, deadline_in_ms(10'000)));
  }
  CPPUNIT_ASSERT_EQUAL(
      "cannot connect to three.test:1: connection refused (no server there?)"s,
      LineConnection::connect("three.test:1", deadline_in_ms(10'000))
          .error()
          .message);
}

// As when a router drops what goes to the first one.
TEST(a_silent_address_leaves_time_for_the_others) {
  Poco::Net::ServerSocket silent;
  silent.bind(Poco::Net::SocketAddress("127.0.0.2:0"));
  silent.listen(0);
  // They fill its queue. The kernel ignores all later ones.
  std::vector<Poco::Net::StreamSocket> waiting(4);
  for (auto& socket : waiting) socket.connectNB(silent.address());
  const std::string port = std::to_string(silent.address().port());
  const auto server = listen_on("127.0.0.1:" + port);

  const auto connection =
      LineConnection::connect("three.test:" + port, deadline_in_ms(600));

  CPPUNIT_ASSERT(connection);
}

// TCP lets a socket connect to itself. It would read its own requests, and keep
// the port of the server that is down.
TEST(a_client_does_not_connect_to_itself) {
  const ReservedPort port;
  picks_the_servers_port = true;

  CPPUNIT_ASSERT_EQUAL(
      "cannot connect to " + port.address() +
          ": connection refused (no server there?)",
      complaint_of(LineConnection::connect(port.address(), Deadline::max())));
}

// No exception gets out.
TEST(what_is_no_address_fails) {
  for (const std::string address : {"", "nonsense", "127.0.0.1:99999"}) {
    CPPUNIT_ASSERT_MESSAGE(address, !resolve(address, Deadline::max()));
  }
}

}  // namespace raft::resolve_test
