// What a node has forgotten of its log was committed (§7): what it still knows
// of these entries, and which ones it keeps for others.
#include <cstdint>

#include "tests/paper/bounded_while.h"
#include "tests/paper/chunks.h"
#include "tests/support/test.h"

namespace raft::forgotten_entries_test {

// The log keeps the index and term of the snapshot's last entry, for the
// consistency check.
TEST(snapshot_replaces_the_log_up_to_its_last_entry_fig_12) {
  RaftNode node = follower_of({1, 2, 2, 3, 3});
  step(node, append(3, 2, {}, 3));

  node.compact(3, 0);

  CPPUNIT_ASSERT((node.log().base() == EntryId{.index = 3, .term = 2}));
  CPPUNIT_ASSERT_EQUAL(Index{5}, node.log().last_index());
  const Write write = next_output(node).write.value();
  CPPUNIT_ASSERT(write.compaction.value().base == node.log().base());
}

// The follower has forgotten entries 1 to 3, and has entries 4 and 5 from an
// old leader. If it acknowledged those two, the current leader would count them
// as copies of its own.
TEST(late_message_does_not_prove_what_follows_it_5_3) {
  RaftNode node = follower_of({1, 2, 2, 3, 3});
  step(node, append(3, 2, {}, 3));
  node.compact(3, 0);
  next_output(node);  // The stored log is compacted as well.
  CPPUNIT_ASSERT_EQUAL(Index{4}, node.log().first_index());

  const AppendEntriesResult result = step(node, append(1, 1, {2}, 5)).result;

  CPPUNIT_ASSERT(result.success);
  CPPUNIT_ASSERT_EQUAL(Index{3}, result.match_index);
  CPPUNIT_ASSERT_EQUAL(Index{3}, node.commit_index());
}

// The follower has forgotten entries 1 to 3, and its entry 4 is of term 3.
TEST(compaction_excuses_no_other_entry_and_no_older_term_5_3) {
  RaftNode node = follower_of({1, 2, 2, 3});
  step(node, append(3, 2, {}, 3));
  node.compact(3, 0);
  next_output(node);
  AppendEntries deposed = append(1, 1, {2});
  deposed.term = kTerm - 1;

  CPPUNIT_ASSERT_MESSAGE("The leader's entry 4 is of term 4, yet it matches.",
                         !step(node, append(4, 4)).result.success);
  CPPUNIT_ASSERT_MESSAGE("A request of an earlier term has succeeded.",
                         !step(node, deposed).result.success);
}

// The request begins before the base, and its entry 4 is of a later term than
// its leader's.
TEST(compaction_excuses_no_damaged_request) {
  RaftNode node = follower_of({1, 2, 2});
  step(node, append(3, 2, {}, 3));
  node.compact(3, 0);

  step(node, append(2, 2, {2, kTerm + 1}));

  CPPUNIT_ASSERT_MESSAGE("The follower stores the damaged entry.",
                         node.log().last_index() == 3);
}

// The follower has installed a snapshot, but a crash would still leave its old
// log. So a success that names the new base must wait for the disk.
TEST(success_before_the_base_waits_until_the_base_is_durable_fig_2) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "all", true));
  finish_work(node);
  install(node, kSnapshotLast, founded_by(3));

  node.receive({.from = kLeader, .to = kSelf, .message = append(1, 1)});
  node.receive({.from = kLeader, .to = kSelf, .message = append(1, 1, {2})});

  CPPUNIT_ASSERT_MESSAGE("A response leaves before the base is durable.",
                         messages_at_once_in(next_output(node)).empty());
}

TEST(log_keeps_what_the_snapshot_lacks_7) {
  RaftNode node = follower_of({1, 2, 2, 3});
  step(node, append(4, 3, {}, 4));

  node.compact(2, 0);

  CPPUNIT_ASSERT_EQUAL(Index{3}, node.log().first_index());
}

// The snapshot up to entry 3 is newer, although the log still has all entries.
TEST(older_snapshot_does_not_replace_a_newer_one) {
  RaftNode node = follower_of({1, 2, 2, 3});
  step(node, append(4, 3, {}, 4));
  node.compact(3, SIZE_MAX);
  CPPUNIT_ASSERT_EQUAL(Index{3}, node.snapshot_index());

  node.compact(2, 0);

  CPPUNIT_ASSERT_EQUAL(Index{3}, node.snapshot_index());
  CPPUNIT_ASSERT_EQUAL(Index{1}, node.log().first_index());
}

// A follower keeps the last entries that its snapshot covers. It may become the
// leader, and find that another node lacks one of them.
TEST(follower_keeps_its_last_entries_for_others) {
  RaftNode node = follower_of({1, 2, 2, 3});
  step(node, append(4, 3, {}, 4));

  node.compact(4, SIZE_MAX);

  CPPUNIT_ASSERT_EQUAL(Index{1}, node.log().first_index());
}

TEST(log_keeps_kept_bytes_min_and_forgets_the_rest) {
  RaftOptions options = raft_options_of({.id = kSelf});
  options.kept_bytes_min = 2 * 100'000;
  RaftLog log = log_after({}, founded_by(3));
  for (Entry& entry : entries_of(1, {1, 2, 2, 3})) {
    entry.command.resize(100'000);
    log.append(entry);
  }
  RaftNode node(options, {.hard_state = {kTerm}, .log = log});
  step(node, append(4, 3, {}, 4));
  BOUNDED_WHILE (node.last_applied() < 4) next_output(node);

  node.compact(4, SIZE_MAX);

  CPPUNIT_ASSERT_EQUAL(Index{3}, node.log().first_index());
}

TEST(follower_needs_a_snapshot_if_its_next_entry_is_forgotten) {
  const RaftLog log = log_after({.index = 3, .term = 2}, founded_by(3));
  CPPUNIT_ASSERT(Progress{.next_index = 2}.needs_snapshot(log));
  CPPUNIT_ASSERT(Progress{.next_index = 3}.needs_snapshot(log));
  CPPUNIT_ASSERT(!Progress{.next_index = 4}.needs_snapshot(log));
}

// The follower's entries are of term 1, but the leader's entry 3 is of term 2.
// The snapshot that will replace them is arriving, or is being loaded.
TEST(snapshot_excuses_no_entry_before_it_is_installed_5_3) {
  for (const bool is_complete : {false, true}) {
    RaftNode node = follower_of({1, 1, 1});
    step(node, chunk(0, "all", is_complete));
    finish_work(node);

    node.receive(
        {.from = kLeader, .to = kSelf, .message = append(3, 2, {}, 3)});

    CPPUNIT_ASSERT_EQUAL(Index{0}, node.commit_index());
  }
}

}  // namespace raft::forgotten_entries_test
