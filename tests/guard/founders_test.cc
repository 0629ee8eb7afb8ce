// A new cluster serves no client until each founder has responded, because it
// may be an old one whose majority has lost its disks. After that it never
// waits again, and it remembers which command format its members support.
#include <cstdint>

#include "tests/guard/guarded_cluster.h"
#include "tests/support/test.h"

namespace raft::founders_test {

constexpr std::uint32_t kFormatOfAll = GuardedCluster::kFormat;

// Node 2 of three gets a write from a leader that reports no founding.
GuardedNode follower_of_an_older_leader(Index stored_by_node_3) {
  GuardedNode node = guarded_node_on({});
  const Entry entry{.term = 1, .index = 1, .command = "a"};
  node.receive(
      {.from = 1,
       .to = kSelf,
       .message = AppendEntries{.term = 1, .leader_id = 1, .entries = {entry}},
       .origin = {.number = 7, .is_final = true},
       .guard = {.stored = {{1, 1}, {2, 1}, {3, stored_by_node_3}}}});
  return node;
}

TEST(new_cluster_waits_for_its_last_founder) {
  GuardedCluster cluster({.founders = 3, .leader = kNoNode});
  cluster.crash(3);
  cluster.lead(1);
  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT(cluster.node(1).awaits_founders());
  CPPUNIT_ASSERT(cluster.node(2).awaits_founders());

  cluster.restart(3);
  cluster.settle_heartbeats(1, 1);

  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT(!cluster.node(id).awaits_founders());
  }
}

// No time passes, and nothing is written, between the founding and the crash.
TEST(founding_and_format_outlive_a_restart_without_the_first_leader) {
  GuardedCluster cluster({.founders = 3});
  for (NodeId id = 1; id <= 3; ++id) cluster.crash(id);

  cluster.restart(2);
  cluster.restart(3);
  cluster.lead(2);

  CPPUNIT_ASSERT(!cluster.node(2).awaits_founders());
  CPPUNIT_ASSERT_EQUAL(kFormatOfAll, cluster.node(2).common_format());
}

TEST(founders_need_not_run_at_the_same_time) {
  GuardedCluster cluster({.founders = 3, .leader = kNoNode});
  cluster.crash(3);
  cluster.lead(1);
  cluster.settle_heartbeats(2, 1);
  cluster.crash(1);
  cluster.crash(2);

  cluster.restart(2);
  cluster.restart(3);
  cluster.lead(2);

  CPPUNIT_ASSERT(!cluster.node(2).awaits_founders());
  CPPUNIT_ASSERT_EQUAL(kFormatOfAll, cluster.node(2).common_format());
}

// Node 4 is down when node 5 first responds, and never hears from that node.
TEST(leader_that_has_missed_the_founding_learns_of_it_from_a_follower) {
  GuardedCluster cluster({.founders = 5, .leader = kNoNode});
  cluster.crash(5);
  cluster.lead(1);
  cluster.crash(4);
  cluster.restart(5);
  cluster.settle_heartbeats(1, 1);
  for (const NodeId id : {1U, 2U, 3U, 5U}) cluster.crash(id);

  for (const NodeId id : {2U, 3U, 4U}) cluster.restart(id);
  cluster.lead(4);

  CPPUNIT_ASSERT(!cluster.node(4).awaits_founders());
  CPPUNIT_ASSERT_EQUAL(kFormatOfAll, cluster.node(4).common_format());
}

// Node 3 rejects the entries. Its response also says that it is founded.
TEST(response_of_a_founder_with_other_data_does_not_count) {
  GuardedCluster cluster({.founders = 3, .leader = kNoNode});
  cluster.crash(3);
  cluster.lead(1);

  cluster.node(1).receive(
      {.from = 3,
       .to = 1,
       .message = AppendEntriesResult{},
       .guard = {.founding = static_cast<std::uint32_t>(Founding::kFounded)}});
  cluster.settle_heartbeats(1, 1);

  CPPUNIT_ASSERT(cluster.node(1).awaits_founders());
}

TEST(cluster_goes_on_without_a_founder_that_is_removed) {
  GuardedCluster cluster({.founders = 3, .leader = kNoNode});
  cluster.crash(3);
  cluster.lead(1);

  CPPUNIT_ASSERT(cluster.change(1, {1, 2}));
  cluster.settle_heartbeats(2, 1);

  CPPUNIT_ASSERT(!cluster.node(1).awaits_founders());
  CPPUNIT_ASSERT(!cluster.node(2).awaits_founders());
}

// Node 3 was downgraded while the others were down.
TEST(report_of_a_member_overrides_the_remembered_format) {
  GuardedCluster cluster({.founders = 3});
  for (NodeId id = 1; id <= 3; ++id) cluster.crash(id);
  cluster.restart(1);
  cluster.restart(2);
  cluster.lead(1);

  cluster.node(1).receive({.from = 3,
                           .to = 1,
                           .message = AppendEntriesResult{},
                           .guard = {.format = 2}});
  CPPUNIT_ASSERT_EQUAL(2U, cluster.node(1).common_format());

  cluster.settle_heartbeats(1, 1);
  cluster.crash(1);
  cluster.crash(2);
  cluster.restart(1);
  cluster.restart(2);
  cluster.lead(2);
  CPPUNIT_ASSERT_EQUAL(2U, cluster.node(2).common_format());
}

TEST(older_leaders_cluster_is_founded_once_it_has_heard_every_member) {
  CPPUNIT_ASSERT(follower_of_an_older_leader(0).awaits_founders());
  CPPUNIT_ASSERT(!follower_of_an_older_leader(1).awaits_founders());
}

}  // namespace raft::founders_test
