// Exactly once (§8), from outside: a client that repeats a write gets the first
// answer again, on whatever node, and whatever has died meanwhile.
#include <string>

#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_http_sessions_test {

using namespace std::string_literals;

constexpr std::uint64_t kNodes = 3;

struct Fixture : Test {
  TestCluster cluster_{RAFT_STAGE, {.nodes = kNodes}};
  HttpCluster http_{cluster_};
};

// kv_store_session_test.cc has more of both.
TEST(a_forgotten_client_and_a_serial_that_is_behind_are_refused) {
  http_.start();
  http_.expect("409 session_expired unknown",
               in_session(put_request("k", "v"), "c", 2));
  http_.expect("200 ok", in_session(put_request("k", "1"), "c", 1));
  http_.expect("200 ok", in_session(put_request("k", "5"), "c", 5));  // a gap
  for (const std::uint64_t serial : {1, 2, 4}) {
    // It may be a repeat, as after a pipeline that has lost its answers.
    http_.expect("409 stale_serial unknown",
                 in_session(put_request("k", "late"), "c", serial));
  }
  CPPUNIT_ASSERT(http_.value_at(http_.leader(), "k") == "5");
}

// kill -9, of the leader and then of all nodes at once.
TEST(sessions_outlive_the_death_of_the_leader_and_of_all) {
  http_.start();
  const HttpRequest write = in_session(put_request("k", "1"), "c", 1);
  const std::string answer = http_.ask_leader(write).body;
  http_.expect("200 ok", put_request("k", "2"));

  const NodeId leader = http_.leader();
  cluster_.node(leader).kill();
  if (!RAFT_HAS_ELECTIONS) {
    cluster_.node(leader).start();
  }
  CPPUNIT_ASSERT_EQUAL(answer, http_.ask_leader(write).body);
  if (!cluster_.node(leader).is_running()) cluster_.node(leader).start();

  for (NodeId id = 1; id <= kNodes; ++id) cluster_.node(id).kill();
  for (NodeId id = 1; id <= kNodes; ++id) cluster_.node(id).start();
  CPPUNIT_ASSERT_EQUAL(answer, http_.ask_leader(write).body);
  CPPUNIT_ASSERT(http_.value_at(http_.leader(), "k") == "2");
  http_.expect("200 ok", in_session(put_request("k", "3"), "c", 2));
}

}  // namespace raft::story_http_sessions_test
