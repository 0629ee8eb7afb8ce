// Ways in which replication goes wrong elsewhere, as scripts for one follower:
// a few calls, some of them late, twice, or malformed.
#include "tests/paper/follower.h"
#include "tests/support/death.h"
#include "tests/support/test.h"

namespace raft::follower_scenarios_test {

// The call ends the process.
bool is_fatal(RaftNode& node, const AppendEntries& args) {
  return !death_message([&] { step(node, args); }).empty();
}

TEST(L_03_a_heartbeat_commits_no_further_than_it_proves) {
  RaftNode node = follower_of({1, 1, 1, 1});
  const Step done = step(node, append(1, 1, {}, 4));
  CPPUNIT_ASSERT_EQUAL(Index{1}, node.commit_index());
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, done.output.committed.size());
  CPPUNIT_ASSERT_EQUAL(std::string("1 1 1 1"), terms_in(node.log()));
}

TEST(L_04_a_late_call_does_not_truncate) {
  RaftNode node = follower_of({1, 1, 1});
  step(node, append(3, 1, {2}));
  step(node, append(4, 2, {2}));

  const Step late = step(node, append(3, 1, {2}));

  CPPUNIT_ASSERT_EQUAL(std::string("1 1 1 2 2"), terms_in(node.log()));
  CPPUNIT_ASSERT(late.result.success);
  CPPUNIT_ASSERT_EQUAL(Index{4}, late.result.match_index);
  CPPUNIT_ASSERT(written_entries(late.output).empty());
}

TEST(L_07_a_mismatch_at_prev_deletes_nothing) {
  RaftNode node = follower_of({1, 1, 2});
  CPPUNIT_ASSERT(!step(node, append(3, 1)).result.success);
  CPPUNIT_ASSERT_EQUAL(std::string("1 1 2"), terms_in(node.log()));
}

TEST(L_08_a_success_acknowledges_what_was_proved) {
  RaftNode node = follower_of({1, 1, 1, 1});
  CPPUNIT_ASSERT_EQUAL(Index{2}, step(node, append(2, 1)).result.match_index);
}

#if !RAFT_HAS_MEMBERS
// Where members change, a node does not even follow such a leader: see
// lost_data_test.
// State Machine Safety (Fig. 3): it was applied, and can't be taken back.
TEST(L_16_a_conflict_below_the_commit_index_ends_the_process) {
  RaftNode node = follower_of({1, 1, 1});
  step(node, append(3, 1, {}, 2));
  CPPUNIT_ASSERT(is_fatal(node, append(1, 1, {2})));
}

// Log Matching (Fig. 3): a leader came back without entries that it had sent.
TEST(L_16_another_command_in_the_same_place_ends_the_process) {
  RaftNode node = follower_of({1, 1});
  AppendEntries args = append(1, 1, {1});
  CPPUNIT_ASSERT(step(node, args).result.success);
  args.entries.front().command = "another";
  CPPUNIT_ASSERT(is_fatal(node, args));
}
#endif

TEST(L_20_entries_that_are_not_numbered_in_order_are_refused) {
  const std::vector<std::vector<Index>> orders = {
      {5}, {3}, {0}, {4, 6}, {4, 4}, {5, 4}};
  for (const std::vector<Index>& order : orders) {
    RaftNode node = follower_of({1, 1, 1, 1, 1});
    AppendEntries args = append(3, 1);
    for (Index index : order) args.entries.push_back(entry_of(index, 2));
    CPPUNIT_ASSERT(!step(node, args).result.success);
    CPPUNIT_ASSERT_EQUAL(std::string("1 1 1 1 1"), terms_in(node.log()));
  }
  RaftNode node = follower_of({1, 1});
  CPPUNIT_ASSERT(!step(node, append(2, 1, {3, 2})).result.success);
  CPPUNIT_ASSERT(!step(node, append(2, 1, {kTerm + 1})).result.success);
  CPPUNIT_ASSERT(!step(node, append(0, 0, {2, 1})).result.success);
  CPPUNIT_ASSERT_EQUAL(std::string("1 1"), terms_in(node.log()));
}

// A newer program may have sent it. With it on the disk, the log could not be
// read after a restart.
TEST(an_entry_of_an_unknown_type_is_refused) {
  RaftNode node = follower_of({1});
  AppendEntries args = append(1, 1, {1});
  args.entries.front().type = EntryType{77};
  CPPUNIT_ASSERT(!step(node, args).result.success);
  CPPUNIT_ASSERT_EQUAL(std::string("1"), terms_in(node.log()));
}

TEST(a_message_to_another_node_changes_nothing) {
  RaftNode node = follower_of({1});
  node.receive({.from = 1, .to = 77, .message = append(1, 1, {1})});
  CPPUNIT_ASSERT_EQUAL(std::string("1"), terms_in(node.log()));
}

}  // namespace raft::follower_scenarios_test
