// A story that brings the client of the whole cluster: whoever knows one server
// only fails when that is dead or not the leader, with all the others at work.
#include "common/cli/client_options.h"
#include "tests/compare/story.h"
#include "tests/support/client_program.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_wrong_or_dead_server_test {

constexpr bool kKnowsAllServers = RAFT_HAS_SESSIONS;

// A server that is not the leader tells the client where that is (§8).
TEST(a_write_finds_the_leader_from_any_server_8) {
  TestCluster cluster(RAFT_STAGE, {.nodes = 3});
  cluster.start();
  for (NodeId id = 1; id <= cluster.nodes(); ++id) {
    const bool is_fixed_leader =
        !RAFT_HAS_ELECTIONS && id == cluster.fixed_leader();
    const ClientResult put = cluster.run_client(id, {"put", "k", "w"});
    if (kKnowsAllServers || is_fixed_leader) {
      CPPUNIT_ASSERT_EQUAL(printed(""), put);
    } else {
      CPPUNIT_ASSERT_EQUAL(failed(exit_status(Outcome::kNotExecuted)), put);
      CPPUNIT_ASSERT(put.error.contains("send writes to the leader at " +
                                        cluster.client_address(1)));
    }
  }
}

// If a server crashes, clients try another one (§8). It is the story
// "dead-server" in tests/compare/story.cc.
TEST(a_read_is_answered_while_any_one_server_is_dead_8) {
  expect_declared_outcome("dead-server", RAFT_STAGE);
}

}  // namespace raft::story_wrong_or_dead_server_test
