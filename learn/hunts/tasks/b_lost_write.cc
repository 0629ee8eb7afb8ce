// Hunt B: the lost write.
//
// Stage 2 passes the test below, and yet it loses writes. That is bug 1.
// Bug 2 is in a repaired version, which survives more, but not everything.
// For each bug, write a test that fails on it. Your tests must pass on correct
// implementations, such as stage 3's, which keep this promise:
//
//   If a put is acknowledged, each node returns its value from then on, until
//   another put replaces it. Nodes may crash and restart meanwhile.
//
// A KvCluster has the nodes 1, 2 and 3, and node 1 leads. After each call, the
// nodes have time to exchange all their messages. You can call these:
//
//   cluster.put("k", "v")   true if the leader acknowledges it; otherwise the
//                           put may take effect later, or never
//   cluster.get(2, "k")     node 2's value, or std::nullopt if it has none
//   cluster.crash(2)        kills node 2
//   cluster.restart(2)      starts it again, with only what is on its disk
//
// Call get() only on a running node. If that node has restarted, node 1 and a
// follower must have run together with it since.
#include "learn/hunts/kv_cluster.h"

namespace raft::hunt {

TEST(a_put_survives_the_crash_of_a_follower) {
  KvCluster cluster;
  CPPUNIT_ASSERT(cluster.put("color", "blue"));

  cluster.crash(3);

  CPPUNIT_ASSERT(cluster.get(1, "color") == "blue");
}

// solution
TEST(a_restarted_leader_has_what_it_acknowledged) {
  KvCluster cluster;
  CPPUNIT_ASSERT(cluster.put("color", "blue"));

  cluster.crash(1);
  cluster.restart(1);

  CPPUNIT_ASSERT(cluster.get(1, "color") == "blue");
}

TEST(a_follower_catches_up_although_the_leader_has_restarted) {
  KvCluster cluster;
  cluster.crash(3);
  CPPUNIT_ASSERT(cluster.put("color", "blue"));

  cluster.restart(1);
  cluster.restart(3);

  CPPUNIT_ASSERT(cluster.get(3, "color") == "blue");
}

// end
}  // namespace raft::hunt
