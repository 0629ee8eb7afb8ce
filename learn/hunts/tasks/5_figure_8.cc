// Hunt 5: Figure 8.
//
// Some bugs need a long history. Play the paper's Figure 8, with §5.4.2 beside
// it. Its S1 to S5 are nodes 1 to 5. One implementation has a bug that shows in
// (d), and one in (e). A new leader appends a no-op, so the entries of the
// figure need no propose().
//
// Assert what a client depends on: an entry that a node has applied is never
// replaced.
#include <algorithm>

#include "learn/hunts/hunt.h"

namespace raft::hunt {

// A new Cluster is in term 1, and each node has entry 1. elect(node, voters)
// uses a term that no voter has seen; replicate(leader, follower, last) sends
// the entries up to index `last`.
void play_up_to_c(Cluster& cluster) {
  // (a) S1 leads term 2, and its entry 2 reaches S2.
  cluster.elect(1, {2, 3});
  cluster.replicate(1, 2, 2);
  cluster.drop_all();
  // (b) S1 crashes. S5 leads term 3, and its entry 2 reaches nobody.
  // solution
  cluster.crash(1);
  cluster.elect(5, {3, 4});
  cluster.drop_all();
  // end
  // (c) S5 crashes. S1 leads term 4, and learns that a majority has its
  // entry 2.
  // solution
  cluster.crash(5);
  cluster.restart(1);
  cluster.elect(1, {2, 3});
  cluster.replicate(1, 2, 2);
  cluster.replicate(1, 3, 2);
  cluster.drop_all();
  // end
}

// solution
// S1 crashes, and S5 tries to take over.
void expect_no_loss(Cluster& cluster) {
  const Log applied = cluster.state(1).applied;
  cluster.crash(1);
  cluster.restart(5);
  if (!cluster.campaign(5, {2, 3, 4})) return;
  const Log log = cluster.state(5).log;
  CPPUNIT_ASSERT(std::ranges::mismatch(applied, log).in1 == applied.end());
}

// end
TEST(in_d_the_next_leader_replaces_nothing_that_was_applied) {
  Cluster cluster(5);
  play_up_to_c(cluster);
  cluster.show();
  // solution
  expect_no_loss(cluster);
}

TEST(in_e_a_node_without_the_committed_entry_does_not_win) {
  Cluster cluster(5);
  play_up_to_c(cluster);
  cluster.replicate(1, 2, 3);
  cluster.replicate(1, 3, 3);
  expect_no_loss(cluster);
  // end
}

}  // namespace raft::hunt
