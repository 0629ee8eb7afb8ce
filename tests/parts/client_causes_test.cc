// A reply without a response names its cause in a field, so that no caller has
// to search the message.
#include <string>

#include "client/client.h"
#include "tests/support/reserved_port.h"
#include "tests/support/scripted_server.h"
#include "tests/support/test.h"

namespace raft::client_causes_test {

constexpr std::int64_t kTimeoutMs = 1000;

void say_nothing(ScriptedServer::Connection& connection) {
  while (connection.receive()) {
  }
}

void respond_with_a_json_line(ScriptedServer::Connection& connection) {
  connection.receive();
  connection.send("{\"ok\":true}\n");
  say_nothing(connection);
}

TEST(a_silent_server_is_a_timeout) {
  const ScriptedServer server({say_nothing});

  const Reply reply = Client({server.address()}, kTimeoutMs).get("k");

  CPPUNIT_ASSERT(reply.cause == ErrorCause::kTimeout);
  CPPUNIT_ASSERT_EQUAL(reply.last_failure + "; gave up, the limit is 1000 ms",
                       reply.message);
}

TEST(a_refused_connection_is_no_timeout) {
  const ReservedPort dead;

  const Reply reply = Client({dead.address()}, kTimeoutMs).get("k");

  CPPUNIT_ASSERT(reply.cause == ErrorCause::kOther);
}

TEST(a_server_of_json_lines_is_reported_before_a_dead_one) {
  const ReservedPort dead;
  const ScriptedServer server({respond_with_a_json_line});

  const Reply reply =
      Client({dead.address(), server.address()}, kTimeoutMs).get("k");

  CPPUNIT_ASSERT(reply.cause == ErrorCause::kOtherProtocol);
}

}  // namespace raft::client_causes_test
