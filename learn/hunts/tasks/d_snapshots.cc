// Hunt D: what a snapshot hides.
//
// A snapshot must change nothing but the size of the log. Four buggy
// implementations pass the example, and yet after some snapshot each breaks one
// of these promises:
//
//   1. A node that the leader reaches catches up, whatever it has missed.
//   2. A committed write is never lost, and no node that lacks it is elected.
//
// Node 1 of three leads, and nothing happens unless you say so:
//
//   - write(leader, "a") returns whether the command is committed. The
//     followers hear of that only with the next write() or settle().
//   - settle() lets the nodes talk until nobody has anything new to say.
//   - elect(node) returns whether the node wins.
//   - snapshot(node) saves what the node has applied, and discards those
//     entries.
//   - partition({3}), heal(), crash(node) and restart(node) are your faults.
//   - applied(node) returns its commands, "a b". show() prints all logs.
#include "learn/hunts/text_cluster.h"

namespace raft::hunt {

TEST(a_follower_catches_up_from_a_snapshot) {
  TextCluster cluster;
  cluster.partition({3});
  cluster.write(1, "a");
  cluster.snapshot(1);

  cluster.heal();
  cluster.settle();

  CPPUNIT_ASSERT(cluster.applied(3) == "a");
}

// solution
TEST(the_entries_after_a_snapshot_follow_it) {
  TextCluster cluster;
  cluster.partition({3});
  cluster.write(1, "a");
  cluster.snapshot(1);
  cluster.write(1, "b");

  cluster.heal();
  cluster.settle();

  CPPUNIT_ASSERT(cluster.applied(3) == "a b");
}

TEST(a_voter_with_an_empty_log_still_compares) {
  TextCluster cluster;
  cluster.partition({3});
  cluster.write(1, "a");
  cluster.settle();
  cluster.snapshot(2);

  cluster.heal();

  CPPUNIT_ASSERT(!cluster.elect(3));
}

TEST(an_entry_after_a_snapshot_survives_a_restart) {
  TextCluster cluster;
  cluster.partition({3});
  cluster.write(1, "a");
  cluster.snapshot(2);  // It has "a", but has not applied it.

  cluster.restart(2);
  cluster.crash(1);
  cluster.heal();
  cluster.elect(2);
  cluster.settle();

  CPPUNIT_ASSERT(cluster.applied(2) == "a");
}

TEST(a_long_log_of_lost_entries_gives_way_to_a_snapshot) {
  TextCluster cluster;
  cluster.partition({1});
  for (const char* lost : {"x", "y", "z"}) cluster.write(1, lost);
  cluster.elect(2);
  cluster.write(2, "a");
  cluster.snapshot(2);

  cluster.heal();
  cluster.settle();

  CPPUNIT_ASSERT(cluster.applied(1) == "a");
}

// end
}  // namespace raft::hunt
