// A server crashes after each single message of a change, in one run each. In
// the end all members agree on who they are, and the cluster goes on (§6).
#include <set>
#include <string>

#include "tests/paper/bounded_while.h"
#include "tests/paper/changing_cluster.h"
#include "tests/support/test.h"

namespace raft::membership_crash_test {

constexpr int kLong = 5 * kElectionTicksMax;

struct Change {
  NodeId founders = 3;
  NodeId servers = 3;
  std::set<NodeId> members = {};  // C_new
  NodeId crashed = 1;
  bool loses_a_write = false;  // what the last message made it write
};

// The members are the old ones or the new ones, and never both. They have
// what was acknowledged, and take more.
void assert_settled(ChangingCluster& cluster, const Change& change) {
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  const NodeId leader = *cluster.leaders().begin();
  const Configuration& latest = cluster.node(leader).log().configuration();
  CPPUNIT_ASSERT(!latest.is_joint());
  CPPUNIT_ASSERT(latest.contains(leader));
  CPPUNIT_ASSERT(latest.members == servers_of(change.members) ||
                 latest.members == founded_by(change.founders).members);
  cluster.write(leader, {"b"});
  cluster.pass(kHeartbeatTicks);
  for (const NodeAddress& member : latest.members) {
    CPPUNIT_ASSERT_EQUAL(cluster.members(leader), cluster.members(member.id));
    CPPUNIT_ASSERT_EQUAL(std::string("a b"), cluster.state(member.id));
  }
}

struct Fixture : Test {
  // Each server crashes, with its last write and without it, after each
  // message.
  static void sweep(Change change) {
    for (NodeId crashed = 1; crashed <= change.servers; ++crashed) {
      change.crashed = crashed;
      for (const bool loses_a_write : {false, true}) {
        change.loses_a_write = loses_a_write;
        int messages = 0;
        BOUNDED_WHILE (run(change, messages)) ++messages;
        CPPUNIT_ASSERT(messages > 1);
      }
    }
  }

  // False if the change takes no more than so many messages.
  static bool run(const Change& change, int messages) {
    ChangingCluster cluster(
        {.founders = change.founders, .servers = change.servers});
    cluster.write(1, {"a"});
    cluster.change(1, change.members);
    const bool is_under_way = deliver(cluster, messages);
    if (change.loses_a_write) {
      cluster.hold_disk(change.crashed);
      cluster.deliver_next();
    }

    cluster.crash(change.crashed);
    cluster.pass(kLong);
    const std::set<NodeId> meanwhile = cluster.leaders();
    cluster.restart(change.crashed);
    cluster.pass(kLong);

    // More than a majority of each set is up, if it has three members or more.
    if (change.founders > 2 && change.members.size() > 2) {
      CPPUNIT_ASSERT_EQUAL(std::size_t{1}, meanwhile.size());
    }
    assert_settled(cluster, change);
    return is_under_way;
  }

  static bool deliver(ChangingCluster& cluster, int messages) {
    for (; messages > 0; --messages) {
      if (!cluster.deliver_next()) return false;
    }
    return true;
  }
};

TEST(M_06_leader_leaves_a_cluster_of_two) {
  sweep({.founders = 2, .servers = 2, .members = {2}});
}

TEST(M_15_next_leader_finishes_the_change_6) {
  sweep({.founders = 4, .servers = 4, .members = {1, 2, 3}});
  sweep({.founders = 3, .servers = 4, .members = {2, 3, 4}});
}

TEST(M_19_all_members_are_replaced_6) {
  sweep({.founders = 3, .servers = 6, .members = {4, 5, 6}});
}

TEST(M_21_cluster_grows_and_shrinks_by_one) {
  sweep({.founders = 1, .servers = 2, .members = {1, 2}});
  sweep({.founders = 2, .servers = 2, .members = {1}});
  sweep({.founders = 3, .servers = 4, .members = {1, 2, 3, 4}});
  sweep({.founders = 4, .servers = 4, .members = {2, 3, 4}});
}

}  // namespace raft::membership_crash_test
