// Hunt 8: shrinking.
//
// Random runs of 40 steps find a bug in two cores. But nobody understands such
// a run, and its seed means something else as soon as the generator changes.
//
// 1. Write shrink(): leave out steps while the rest still fails, until no
//    single step can go. A step is one call on a Cluster, such as restart(2).
//    learn/hunts/steps.h describes fails().
// 2. The verdict then prints a short scenario for each bug. Make regression
//    tests of them: add the assertion that holds on a correct core.
#include <algorithm>

#include "learn/hunts/steps.h"

namespace raft::hunt {

Steps shrink(Steps steps) {
  // solution
  // A step may be needed only because of a later one, so one pass is too few.
  for (std::size_t before = 0; before != steps.size();) {
    before = steps.size();
    for (auto i = std::ssize(steps) - 1; i >= 0; --i) {
      Steps fewer = steps;
      fewer.erase(fewer.begin() + i);
      if (fails(fewer)) steps = fewer;
    }
  }
  // end
  return steps;
}

// solution
// call(a, b) delivers a's messages to b, and b's responses. replicate(a, b, i)
// sends b the entries up to i. Unlike elect(), campaign() need not win.
TEST(a_voter_that_hears_from_the_winner_keeps_its_vote) {
  Cluster cluster(3);
  cluster.time_out(1);
  cluster.time_out(3);
  cluster.call(1, 2);
  cluster.replicate(1, 2, 1);
  cluster.call(3, 2);

  CPPUNIT_ASSERT(cluster.state(1).role == Role::kLeader);
  CPPUNIT_ASSERT(cluster.state(3).role != Role::kLeader);
}

// Figure 8, with three nodes.
TEST(the_next_leader_has_all_that_was_applied) {
  Cluster cluster(3);
  cluster.campaign(1, {2});
  cluster.campaign(3, {2});
  cluster.restart(1);
  cluster.campaign(1, {2});
  cluster.replicate(1, 2, 2);
  const Log applied = cluster.state(1).applied;
  cluster.restart(3);
  cluster.elect(3, {2});

  const Log log = cluster.state(3).log;
  CPPUNIT_ASSERT(std::ranges::mismatch(applied, log).in1 == applied.end());
}

// end
}  // namespace raft::hunt
