// Hunt 6: a deposed leader.
//
// A linearizable read sees every entry that was committed before the read began
// (§8). A node that cannot be sure of that must not answer. Four buggy
// implementations return stale reads: at leaders and at followers, with a
// network partition and without one. answer() returns the entries that a read
// has seen, if the node has answered. settle() delivers all messages.
#include "learn/hunts/hunt.h"

namespace raft::hunt {

TEST(a_read_at_the_leader_sees_what_is_committed) {
  Cluster cluster(5);
  cluster.elect(1, {2, 3});
  cluster.settle();
  const Index committed = cluster.state(1).commit_index;

  const std::size_t read = cluster.read(1);
  cluster.settle();

  const std::optional<Log> answer = cluster.answer(read);
  if (answer) CPPUNIT_ASSERT(answer->size() >= committed);
}

// solution
void expect_fresh(const std::optional<Log>& answer, Index committed) {
  if (answer) CPPUNIT_ASSERT(answer->size() >= committed);
}

TEST(a_minority_with_the_old_leader_returns_no_stale_read) {
  Cluster cluster(5);
  cluster.elect(1, {2, 3});
  cluster.settle();
  cluster.partition({1, 2});
  cluster.elect(3, {4, 5});
  cluster.settle();
  const Index committed = cluster.state(3).commit_index;

  const std::size_t at_leader = cluster.read(1);
  const std::size_t at_follower = cluster.read(2);
  cluster.settle();

  expect_fresh(cluster.answer(at_leader), committed);
  expect_fresh(cluster.answer(at_follower), committed);
}

TEST(a_new_leader_waits_until_it_knows_what_is_committed) {
  Cluster cluster(3);
  cluster.elect(1, {2});
  cluster.settle();
  const Index committed = cluster.state(1).commit_index;
  cluster.crash(1);
  cluster.elect(2, {3});
  cluster.drop_all();  // This also loses the new leader's no-op.

  const std::size_t read = cluster.read(2);
  cluster.settle();

  expect_fresh(cluster.answer(read), committed);
}

TEST(a_follower_waits_until_it_has_caught_up) {
  Cluster cluster(3);
  cluster.elect(1, {2});
  cluster.settle();
  cluster.propose(1);
  cluster.call(1, 2);  // Delivers node 1's messages to node 2, and the replies.
  cluster.drop_all();
  const Index committed = cluster.state(1).commit_index;

  const std::size_t read = cluster.read(3);
  cluster.settle();

  expect_fresh(cluster.answer(read), committed);
}

// end
}  // namespace raft::hunt
