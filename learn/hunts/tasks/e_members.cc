// Hunt E: half a change.
//
// Four buggy implementations change their members well, as long as nothing gets
// in between. Interrupt a change, and each breaks one of these promises:
//
//   1. An entry is committed only by a majority of the leader's configuration.
//   2. Members that the leader reaches end up with its configuration.
//   3. A member with an up-to-date log wins an election, if it reaches a
//      majority of its configuration.
//
// Node 1 of three leads, and nodes 4 to 7 wait to join. The example takes a
// change step by step; settle() would take all that remain. Between any two
// steps, you can call what you know from hunt D:
//
//   - write(leader, "a"), elect(node), settle() and snapshot(node);
//   - partition({1, 2}), heal(), crash(node) and restart(node);
//   - applied(node), and show(), which prints all logs.
#include "learn/hunts/text_cluster.h"

namespace raft::hunt {

TEST(node_4_replaces_the_leader) {
  TextCluster cluster;
  // The 1 in change() and commit() is the leader's id.
  // Node 4 catches up. Then C_old,new is in the leader's log, and in no other.
  cluster.change(1, {2, 3, 4});
  CPPUNIT_ASSERT(cluster.members(1) == "1 2 3 -> 2 3 4");

  // C_old,new is committed. Then C_new is in the leader's log, and in no other.
  CPPUNIT_ASSERT(cluster.commit(1));

  // C_new is committed.
  CPPUNIT_ASSERT(cluster.commit(1));
  CPPUNIT_ASSERT(cluster.members(4) == "2 3 4");
}

// solution
TEST(a_leader_that_leaves_does_not_count_itself) {
  TextCluster cluster;
  cluster.change(1, {2, 3, 4});
  cluster.commit(1);

  cluster.partition({1, 2});

  CPPUNIT_ASSERT(!cluster.commit(1));
}

TEST(a_snapshot_brings_its_configuration) {
  TextCluster cluster;
  cluster.partition({3});
  cluster.change(1, {1, 2, 3, 4});
  cluster.settle();
  cluster.snapshot(1);

  cluster.heal();
  cluster.settle();

  CPPUNIT_ASSERT(cluster.members(3) == "1 2 3 4");
}

TEST(a_member_votes_before_it_knows_that_it_is_one) {
  TextCluster cluster;
  cluster.change(1, {1, 2, 3, 4});
  cluster.partition({4});
  cluster.settle();

  cluster.crash(1);
  cluster.heal();

  CPPUNIT_ASSERT(cluster.elect(2));
}

TEST(a_snapshot_does_not_keep_a_change_that_is_undone) {
  TextCluster cluster;
  cluster.change(1, {1, 2, 4});
  cluster.snapshot(1);

  cluster.crash(1);
  cluster.elect(2);
  cluster.restart(1);
  cluster.settle();

  CPPUNIT_ASSERT(cluster.members(1) == "1 2 3");
}

// end
}  // namespace raft::hunt
