// What the first client does not do: it tries once, waits as long as it takes,
// and has one connection.
#include "client/client.h"
#include "tests/support/equal.h"
#include "tests/support/reserved_port.h"
#include "tests/support/scripted_server.h"
#include "tests/support/test.h"

namespace raft::client_once_test {

using Connection = ScriptedServer::Connection;

TEST(where_nobody_listens_nothing_is_executed) {
  const ReservedPort port;
  const Reply reply = Client(port.address()).put("k", "v");
  ASSERT_EQUAL(Outcome::kNotExecuted, reply.outcome);
}

TEST(a_refused_connection_is_named) {
  const ReservedPort port;
  const Reply reply = Client(port.address()).put("k", "v");
  CPPUNIT_ASSERT(reply.message.contains("refused"));
}

TEST(a_client_can_connect_when_the_server_is_there) {
  const ReservedPort port;
  Client client(port.address());
  CPPUNIT_ASSERT(client.get("k").outcome == Outcome::kNotExecuted);
  const ScriptedServer server({[](Connection& connection) {
                                connection.receive();
                                connection.send("{\"ok\":true}\n");
                              }},
                              port.address());
  CPPUNIT_ASSERT(client.get("k").outcome == Outcome::kDone);
}

TEST(unavailable_is_handed_on_at_once) {
  ScriptedServer server({[](Connection& connection) {
    while (connection.receive()) {
      connection.send(R"({"ok":false,"error":"unavailable",)"
                      R"("outcome":"not_executed"})"
                      "\n");
    }
  }});
  const Reply reply = Client(server.address()).put("k", "v");
  CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.received().size());
}

TEST(even_a_get_is_lost_with_its_connection) {
  ScriptedServer server({[](Connection& connection) { connection.receive(); }});
  const Reply reply = Client(server.address()).get("k");
  CPPUNIT_ASSERT(reply.outcome == Outcome::kUnknown);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.received().size());
}

// The server is there again, and would answer.
TEST(a_server_that_restarts_is_lost_for_good) {
  ScriptedServer server({[](Connection& connection) {
    connection.receive();
    connection.send("{\"ok\":true}\n");
  }});
  Client client(server.address());
  CPPUNIT_ASSERT(client.put("k", "v").outcome == Outcome::kDone);
  CPPUNIT_ASSERT(client.put("k", "v").outcome == Outcome::kUnknown);
  CPPUNIT_ASSERT(client.put("k", "v").outcome == Outcome::kUnknown);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.connections());
}

}  // namespace raft::client_once_test
