// A follower was cut off for many election timeouts, and comes back. If it has
// called elections all the time, its term is the latest, and it deposes a
// leader that serves everybody. It must not (§6, diss. §9.6).
#include <string>

#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_a_node_comes_back_test {

constexpr bool kAsksFirst = RAFT_HAS_PRE_VOTE;
constexpr std::uint64_t kLongestTimeoutMs = 1'000;

struct Fixture : Test {
  TestCluster cluster_{
      RAFT_STAGE,
      {.nodes = 3,
       .server_options = {"--enable-faults",
                          "--election-timeout-ms",
                          "500:" + std::to_string(kLongestTimeoutMs)}}};
  const HttpCluster http_{cluster_};
};

TEST(node_that_was_cut_off_comes_back_without_an_election_E_15) {
  http_.start();
  const NodeId leader = http_.leader();
  const NodeId follower = http_.follower();
  const std::uint64_t term = http_.number_at(leader, "term");

  http_.cut_off(follower, http_.others(follower));
  wait_until("several election timeouts have passed", [&] {
    return http_.silence_ms(leader, follower) > 3 * kLongestTimeoutMs;
  });
  http_.heal(follower);
  wait_until("the node takes part again", [&] {
    http_.ask_leader(put_request("k", "v"));
    return http_.value_at(follower, "k") == "v";
  });

  const std::uint64_t new_term = http_.number_at(follower, "term");
  if (kAsksFirst) {
    CPPUNIT_ASSERT_EQUAL(term, new_term);
    CPPUNIT_ASSERT_EQUAL(leader, http_.leader());
  } else {
    CPPUNIT_ASSERT(new_term > term);
  }
}

}  // namespace raft::story_a_node_comes_back_test
