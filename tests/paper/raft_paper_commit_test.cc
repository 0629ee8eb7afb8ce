// What is committed, and when: the last of Figure 2's "Rules for Leaders",
// §5.3, and of §5.4.2 the rule that keeps a leader from counting older terms.
#include <string>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/leader.h"
#include "tests/support/equal.h"
#include "tests/support/logs.h"
#include "tests/support/test.h"

namespace raft::raft_paper_commit_test {

TEST(a_command_commits_at_a_majority_and_not_before_5_3) {
  for (NodeId nodes = 2; nodes <= 7; ++nodes) {
    RaftNode leader = started_leader_of({}, nodes);
    leader.propose("x");
    next_output(leader);
    for (NodeId peer = 2; peer <= nodes; ++peer) {
      success(leader, peer, 2);
      next_output(leader);
      const NodeId copies = peer;  // 2 to peer, and the leader's own
      const Index expected = copies * 2 > nodes ? 2 : 0;
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          "With the leader, " + std::to_string(copies) + " of " +
              std::to_string(nodes) + " nodes have entry 2.",
          expected,
          leader.commit_index());
    }
  }
}

TEST(a_slow_minority_does_not_delay_a_commit_5_3) {
  RaftNode leader = started_leader_of({}, 5);
  success(leader, 2, 1);
  success(leader, 3, 1);
  next_output(leader);
  for (Index index = 2; index <= 50; ++index) {
    leader.propose("x");
    next_output(leader);
    success(leader, 2, index);
    success(leader, 3, index);
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, next_output(leader).committed.size());
  }
}

// Two copies of three, but the leader's is only on its way to the disk.
TEST(the_leaders_copy_counts_when_it_is_durable_and_not_before_5_3) {
  RaftNode leader = started_leader_of({});
  success(leader, 2, 1);
  next_output(leader);
  leader.propose("x");
  success(leader, 2, 2);

  const Output storing = next_output(leader);
  const Index while_storing = leader.commit_index();
  const Output stored = next_output(leader);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, written_entries(storing).size());
  CPPUNIT_ASSERT_EQUAL(Index{1}, while_storing);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, stored.committed.size());
}

TEST(a_commit_includes_all_entries_before_it_5_3) {
  RaftNode leader = started_leader_of({1, 3, 4, 4});
  success(leader, 2, 4);
  CPPUNIT_ASSERT_EQUAL(std::string("1 3 4 4"),
                       terms_in(next_output(leader).committed));
}

TEST(an_older_terms_entry_is_not_committed_by_counting_5_4_2) {
  RaftNode leader = started_leader_of({1, 3, 4});
  success(leader, 2, 2);
  success(leader, 3, 2);
  CPPUNIT_ASSERT(next_output(leader).committed.empty());
  CPPUNIT_ASSERT_EQUAL(Index{0}, leader.commit_index());
}

TEST(a_leader_applies_each_committed_entry_once_in_order_5_3) {
  RaftNode leader = started_leader_of({4, 4, 4});
  refusal(leader, 2, 2, 4);  // Its log ends at entry 2.
  success(leader, 2, 2);
  const Output first = next_output(leader);
  success(leader, 3, 3);
  const Output second = next_output(leader);
  const auto entries = entries_in(leader.log());
  ASSERT_EQUAL((std::vector{entries[0], entries[1]}), first.committed);
  ASSERT_EQUAL(std::vector{entries[2]}, second.committed);
  CPPUNIT_ASSERT(next_output(leader).committed.empty());
}

TEST(a_part_ends_with_the_entry_that_reaches_its_limit_5_3) {
  RaftNode leader = started_leader_of({});
  success(leader, 2, 1);
  next_output(leader);
  for (const std::size_t kib : {65, 32, 32, 1}) {
    leader.propose(std::string(kib * 1024, 'x'));
  }
  next_output(leader);
  success(leader, 2, 5);
  for (const std::size_t size : {1, 2, 1}) {
    CPPUNIT_ASSERT_EQUAL(size, next_output(leader).committed.size());
  }
}

// Followers need not wait until the leader has applied an entry.
TEST(a_leader_says_what_is_committed_fig_2) {
  RaftNode leader = started_leader_of({});
  for (int i = 0; i < 4; ++i) {
    leader.propose(std::string(40 * 1024, 'x'));
    next_output(leader);
  }
  success(leader, 2, 5);
  next_output(leader);
  CPPUNIT_ASSERT(leader.last_applied() < 5);
  tick_to_heartbeat(leader);
  CPPUNIT_ASSERT_EQUAL(Index{5}, only(next_output(leader), 2).leader_commit);
}

// As after a restart: in order, without a gap, and none of the outputs in
// between is empty, so that the shell asks for the rest.
TEST(much_that_is_committed_is_applied_in_parts_5_3) {
  RaftNode leader = started_leader_of({});
  const std::string command(40 * 1024, 'x');
  for (int i = 0; i < 4; ++i) {
    leader.propose(command);
    next_output(leader);
  }
  success(leader, 2, 5);
  int parts = 0;
  Index index = 0;
  BOUNDED_WHILE (index < 5) {
    const Output output = next_output(leader);
    CPPUNIT_ASSERT_EQUAL(Index{5}, leader.commit_index());
    CPPUNIT_ASSERT(!output.empty());
    for (const Entry& entry : output.committed) {
      CPPUNIT_ASSERT_EQUAL(++index, entry.index);
    }
    CPPUNIT_ASSERT_EQUAL(index, leader.last_applied());
    CPPUNIT_ASSERT(output.committed.size() <= 3);  // 64 KiB are reached
    ++parts;
  }
  CPPUNIT_ASSERT(parts > 1);
  CPPUNIT_ASSERT(next_output(leader).committed.empty());
}

}  // namespace raft::raft_paper_commit_test
