// What a survey learns from silent nodes and closing proxies, and which
// connections it makes.
#include "common/api/survey.h"

#include "tests/support/equal.h"
#include "tests/support/http_script.h"
#include "tests/support/test.h"

namespace raft::survey_test {

constexpr char kStatus[] = R"({"id":1})";

TEST(a_silent_node_holds_up_no_other) {
  const ScriptedServer silent({[](ScriptedServer::Connection& connection) {
    while (receive_request(connection)) continue;
  }});
  const ScriptedServer node({answering_always({.body = kStatus})});
  Survey survey({silent.address(), node.address()}, Ask::kStatusAndReadiness);

  while (survey.unfinished().size() > 1) survey.wait(Deadline::max());

  ASSERT_EQUAL(std::vector{silent.address()}, survey.unfinished());
  CPPUNIT_ASSERT(survey.nodes()[0].failure.ends_with("timed out"));
  CPPUNIT_ASSERT(survey.nodes()[1].is_ready);
}

// It announces that, as RFC 9112 §9.6 asks.
TEST(a_node_is_ready_behind_a_proxy_that_closes_each_connection) {
  const ScriptedServer proxy({[](ScriptedServer::Connection& connection) {
    receive_request(connection);
    connection.send(
        bytes_of({.headers = {{"Connection", "close"}}, .body = kStatus}));
  }});

  CPPUNIT_ASSERT(
      ask_nodes({proxy.address()}, 60'000, Ask::kStatusAndReadiness)[0]
          .is_ready);
}

TEST(a_kept_connection_serves_the_next_survey) {
  const ScriptedServer node({answering_always({.body = kStatus})});
  Connections kept;

  for (int i = 0; i < 3; ++i) {
    Survey survey({node.address()}, Ask::kReadiness, &kept);
    survey.finish(Deadline::max());
    kept.emplace(node.address(),
                 survey.take_connection(node.address()).value());
  }

  ASSERT_EQUAL(1U, node.connections());
}

}  // namespace raft::survey_test
