// InstallSnapshot, rule by rule, as Figure 13 numbers them: what one request of
// its leader does to a follower.
#include "tests/paper/chunks.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::snapshot_paper_test {

// A follower with these entries that gets all of a snapshot, and loads it.
RaftNode installed_in(std::vector<Term> terms, EntryId last = kSnapshotLast) {
  RaftNode node = follower_of(std::move(terms));
  step(node, chunk(0, "all", true, last));
  CPPUNIT_ASSERT_MESSAGE("The snapshot's only chunk was not stored.",
                         next_output(node).received_snapshot == last);
  CPPUNIT_ASSERT(install(node, last, founded_by(3)));
  CPPUNIT_ASSERT_EQUAL_MESSAGE("snapshot_.index after the installation:",
                               last.index,
                               node.snapshot_index());
  return node;
}

TEST(request_of_an_older_term_is_rejected_fig_13_1) {
  RaftNode node = follower_of({1});
  InstallSnapshot late = chunk(0, "abcd", true);
  late.term = kTerm - 1;

  const ChunkStep done = step(node, late);

  CPPUNIT_ASSERT_EQUAL(kTerm, done.result.term);
  CPPUNIT_ASSERT(!done.stored);
  CPPUNIT_ASSERT_MESSAGE("The node follows the leader of term 3.",
                         node.leader() == kNoNode);
}

// A chunk of an older term is rejected even before the later term is stored.
TEST(chunk_of_an_older_term_is_rejected_while_the_next_is_stored_fig_13_1) {
  RaftNode node = follower_of({1});
  node.receive(
      {.from = 3, .to = kSelf, .message = AppendEntriesResult{kTerm + 1}});

  const ChunkStep done = step(node, chunk(0, "abcd"));

  CPPUNIT_ASSERT_EQUAL(kTerm + 1, done.result.term);
  CPPUNIT_ASSERT(!done.stored);
}

TEST(snapshot_with_an_entry_of_a_later_term_is_rejected) {
  RaftNode node = follower_of({1});
  const EntryId last{.index = 3, .term = kTerm + 1};
  CPPUNIT_ASSERT(!step(node, chunk(0, "abcd", false, last)).stored);
}

// The second chunk comes after the node's own snapshot has replaced its log.
TEST(chunk_of_what_is_committed_is_answered_and_not_stored) {
  RaftNode node = follower_of({1, 2, 2, 2});
  step(node, append(4, 2, {}, 4));
  for (const std::uint64_t offset : {0u, 4u}) {
    const ChunkStep done = step(node, chunk(offset, "abcd"));
    CPPUNIT_ASSERT(!done.stored);
    CPPUNIT_ASSERT_EQUAL(offset, done.result.offset);
    node.compact(4, 0);
  }
}

// Heartbeats may be lost, or wait behind a chunk.
TEST(follower_that_gets_chunks_does_not_stand_for_election_5_2) {
  RaftNode node = follower_of({1});
  for (std::uint64_t offset = 0; offset < 5; ++offset) {
    node.receive({.from = kLeader, .to = kSelf, .message = chunk(offset, "x")});
    next_output(node);
    next_output(node);  // The timer runs only once the chunk is written.
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "The id of the node that it follows:", kLeader, node.leader());
    for (int ticks = 1; ticks < kElectionTicksMin; ++ticks) node.tick();
    ASSERT_EQUAL(Role::kFollower, node.role());
  }
}

// Both come in one batch, so the write has not even begun. Without the flag,
// the leader would take the chunk for lost.
TEST(heartbeat_behind_a_chunk_is_told_that_the_follower_stores) {
  RaftNode node = follower_of({1});
  node.receive({.from = kLeader, .to = kSelf, .message = chunk(0, "abcd")});
  node.receive({.from = kLeader, .to = kSelf, .message = append(3, 2)});

  const Output output = node.take_output();

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, output.messages.size());
  const Message& result = output.messages.front().message;
  CPPUNIT_ASSERT(std::get<AppendEntriesResult>(result).is_storing);
}

// The follower has a part of an older snapshot.
TEST(first_chunk_begins_a_new_file_fig_13_2) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "old", false, {.index = 2, .term = 2}));

  const ChunkStep done = step(node, chunk(0, "abcd"));

  const SnapshotChunk expected{
      .last = kSnapshotLast, .offset = 0, .data = "abcd"};
  CPPUNIT_ASSERT(done.stored == expected);
}

// The files of two leaders may differ, so the follower never mixes them.
TEST(first_chunk_of_another_leader_begins_a_new_file_fig_13_2) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "abcd"));
  InstallSnapshot other = chunk(4, "EFGH");
  other.term = kTerm + 1;
  other.leader_id = 3;

  const ChunkStep middle = step(node, other);
  other.offset = 0;
  const ChunkStep first = step(node, other);

  CPPUNIT_ASSERT_EQUAL(other.term, middle.result.term);
  CPPUNIT_ASSERT_MESSAGE("The file has chunks of two leaders.", !middle.stored);
  CPPUNIT_ASSERT_EQUAL_MESSAGE("Where the new leader is asked to continue",
                               std::uint64_t{0},
                               middle.result.offset);
  CPPUNIT_ASSERT(first.stored);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, first.stored->offset);
}

TEST(next_leader_may_have_an_older_snapshot_fig_13_2) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "abcd", false, {.index = 5, .term = 2}));
  InstallSnapshot other = chunk(0, "EFGH");
  other.term = kTerm + 1;
  other.leader_id = 3;
  CPPUNIT_ASSERT(step(node, other).stored);
}

TEST(data_is_written_at_its_offset_fig_13_3) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "abcd"));

  const ChunkStep early = step(node, chunk(7, "hij"));
  const ChunkStep done = step(node, chunk(4, "efg"));

  const SnapshotChunk expected{
      .last = kSnapshotLast, .offset = 4, .data = "efg"};
  CPPUNIT_ASSERT(!early.stored);
  CPPUNIT_ASSERT(done.stored == expected);
}

// Unlike in the paper, the result says at which offset data is missing.
TEST(data_behind_a_gap_is_not_written_fig_13_3) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "abcd"));

  const ChunkStep done = step(node, chunk(8, "ijkl", true));

  CPPUNIT_ASSERT(!done.stored);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{4}, done.result.offset);
  CPPUNIT_ASSERT(step(node, chunk(4, "efgh")).stored);
}

// Unlike in the paper, not even the first chunk begins the file anew.
TEST(chunk_that_comes_twice_is_written_once_fig_13_3) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "abcd"));
  step(node, chunk(4, "efgh"));

  const ChunkStep second = step(node, chunk(4, "efgh"));
  const ChunkStep first = step(node, chunk(0, "abcd"));

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{8}, second.result.offset);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{8}, first.result.offset);
}

TEST(follower_waits_for_more_chunks_until_done_fig_13_4) {
  RaftNode node = follower_of({1});
  for (const std::uint64_t offset : {0u, 4u, 8u}) {
    const ChunkStep done = step(node, chunk(offset, "abcd"));
    CPPUNIT_ASSERT_EQUAL(offset + 4, done.result.offset);
    CPPUNIT_ASSERT(!next_output(node).received_snapshot);
  }

  step(node, chunk(12, "", true));

  ASSERT_EQUAL(kSnapshotLast, next_output(node).received_snapshot);
}

// No chunk is taken even while the last one is on its way to the disk.
TEST(nothing_follows_the_last_chunk_fig_13_4) {
  RaftNode node = follower_of({1});
  node.receive(
      {.from = kLeader, .to = kSelf, .message = chunk(0, "all", true)});
  CPPUNIT_ASSERT(node.take_output().write->chunk);
  CPPUNIT_ASSERT(!step(node, chunk(3, "more", true)).stored);
}

TEST(snapshot_is_loaded_when_all_of_it_is_durable_fig_13_5) {
  RaftNode node = follower_of({1});
  node.receive(
      {.from = kLeader, .to = kSelf, .message = chunk(0, "all", true)});
  CPPUNIT_ASSERT(!node.take_output().received_snapshot);
  CPPUNIT_ASSERT(!node.take_output().received_snapshot);

  node.written();

  CPPUNIT_ASSERT(node.take_output().received_snapshot == kSnapshotLast);
  CPPUNIT_ASSERT(!node.take_output().received_snapshot);  // only once
}

TEST(partial_snapshot_with_a_smaller_index_is_discarded_fig_13_5) {
  RaftNode node = follower_of({1});
  const EntryId newer{.index = 5, .term = 2};
  step(node, chunk(0, "abcd"));

  CPPUNIT_ASSERT(step(node, chunk(0, "ABCD", false, newer)).stored);
  CPPUNIT_ASSERT(!step(node, chunk(4, "efgh", true)).stored);
  step(node, chunk(0, "abcd"));
  const ChunkStep next = step(node, chunk(4, "EFGH", true, newer));

  CPPUNIT_ASSERT_MESSAGE(
      "A late chunk of the older snapshot has cost the newer one's progress.",
      next.stored);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{4}, next.stored->offset);
  ASSERT_EQUAL(newer, next_output(node).received_snapshot);
}

TEST(existing_snapshot_with_a_smaller_index_is_discarded_fig_13_5) {
  RaftNode node = installed_in({1});
  const EntryId newer{.index = 5, .term = 2};
  const std::optional<Write> first = next_output(node).write;
  step(node, chunk(0, "more", true, newer));
  next_output(node);
  install(node, newer, founded_by(3));

  const std::optional<Write> second = next_output(node).write;

  CPPUNIT_ASSERT(first->compaction->base == kSnapshotLast);
  CPPUNIT_ASSERT(second->compaction->base == newer);
  CPPUNIT_ASSERT(second->compaction->snapshots_in_use.empty());
}

TEST(entries_behind_the_last_included_one_are_retained_fig_13_6) {
  RaftNode node = installed_in({1, 2, 2, 2, 3});

  const std::optional<Write> write = next_output(node).write;

  ASSERT_EQUAL(kSnapshotLast, node.log().base());
  CPPUNIT_ASSERT_EQUAL(std::string("2 3"), terms_in(node.log()));
  CPPUNIT_ASSERT_EQUAL(std::string("2 3"), terms_in(write->entries));
  CPPUNIT_ASSERT_EQUAL(kSnapshotLast.index, node.commit_index());
}

TEST(log_that_ends_before_the_snapshot_is_discarded_fig_13_7) {
  RaftNode node = installed_in({1, 2});
  ASSERT_EQUAL(kSnapshotLast, node.log().base());
  CPPUNIT_ASSERT_EQUAL(Index{3}, node.log().last_index());
}

// The snapshot ends with entry 3 of term 2.
TEST(log_with_another_last_included_entry_is_discarded_fig_13_7) {
  for (const auto& terms :
       {std::vector<Term>{1, 1, 1, 1}, {1, 1, 1, 2}, {1, 1, 3, 3}}) {
    RaftNode node = installed_in(terms);
    ASSERT_EQUAL(kSnapshotLast, node.log().base());
    CPPUNIT_ASSERT_EQUAL(Index{3}, node.log().last_index());
  }
}

// The disk still has the old log, until the next write begins it anew.
TEST(discarded_log_no_longer_counts_as_stored_fig_13_7) {
  RaftNode node = installed_in({1, 1, 1, 1});
  node.receive({.from = kLeader, .to = kSelf, .message = append(3, 2, {2})});

  const std::optional<Write> write = next_output(node).write;

  CPPUNIT_ASSERT_EQUAL_MESSAGE("durable_index_ after the installation:",
                               Index{0},
                               write->compaction->stored);
  CPPUNIT_ASSERT_EQUAL(std::string("2"), terms_in(write->entries));
}

// Entries 2 to 4 arrive while the snapshot loads, and are not stored yet. On a
// full disk, the old file stays in use if it seems to reach the snapshot.
TEST(kept_log_counts_as_stored_only_as_far_as_it_is_fig_13_6) {
  RaftNode node = follower_of({1});
  step(node, chunk(0, "all", true));
  ASSERT_EQUAL(kSnapshotLast, next_output(node).received_snapshot);
  node.receive(
      {.from = kLeader, .to = kSelf, .message = append(1, 1, {2, 2, 2})});

  CPPUNIT_ASSERT(install(node, kSnapshotLast, founded_by(3)));

  CPPUNIT_ASSERT_MESSAGE("The disk has only entry 1, but more count as stored.",
                         next_output(node).write->compaction->stored <= 1);
}

// What a follower with four committed entries says to a heartbeat meanwhile.
bool is_storing_while_it_compacts(RaftNode& node) {
  node.compact(4, 0);
  CPPUNIT_ASSERT(next_output(node).write);
  node.receive({.from = kLeader, .to = kSelf, .message = append(4, 2)});
  const Message result = node.take_output().messages.at(0).message;
  return std::get<AppendEntriesResult>(result).is_storing;
}

// Else each write would look to the leader like one of a chunk.
TEST(installed_snapshot_is_no_longer_incoming) {
  RaftNode node = installed_in({1});
  step(node, append(3, 2, {2}, 4));
  next_output(node);
  CPPUNIT_ASSERT(!is_storing_while_it_compacts(node));
}

// The node commits the snapshot's entries while it loads it. During a later
// write, it must not tell the leader that it is storing a chunk.
TEST(refused_snapshot_is_no_longer_incoming) {
  RaftNode node = follower_of({1, 2, 2, 2});
  step(node, chunk(0, "all", true));
  step(node, append(4, 2, {}, 4));
  CPPUNIT_ASSERT(!install(node, kSnapshotLast, founded_by(3)));
  CPPUNIT_ASSERT(!is_storing_while_it_compacts(node));
}

TEST(state_machine_is_reset_to_the_snapshot_fig_13_8) {
  RaftNode node = installed_in({1});
  CPPUNIT_ASSERT_EQUAL(kSnapshotLast.index, node.last_applied());
  CPPUNIT_ASSERT_EQUAL(kSnapshotLast.index, node.commit_index());

  const Step next = step(node, append(3, 2, {2, 4}, 5));

  CPPUNIT_ASSERT_EQUAL(std::string("2 4"), terms_in(next.output.committed));
}

// Entries may come while the follower loads the snapshot.
TEST(state_machine_that_has_applied_more_is_not_reset) {
  RaftNode node = follower_of({1, 2, 2, 2});
  step(node, chunk(0, "all", true));
  next_output(node);
  step(node, append(4, 2, {}, 4));

  CPPUNIT_ASSERT(!install(node, kSnapshotLast, founded_by(3)));

  CPPUNIT_ASSERT_EQUAL(Index{4}, node.last_applied());
  CPPUNIT_ASSERT_EQUAL(std::string("1 2 2 2"), terms_in(node.log()));
}

// The node may not have applied all that it has committed.
TEST(node_that_has_committed_as_much_keeps_its_state_machine) {
  RaftNode node = follower_of({1, 2, 2, 2});
  step(node, chunk(0, "all", true));
  next_output(node);
  node.receive({.from = kLeader, .to = kSelf, .message = append(4, 2, {}, 3)});

  CPPUNIT_ASSERT(!install(node, kSnapshotLast, founded_by(3)));
}

// A node may win an election while it loads the snapshot of the last leader.
TEST(leader_keeps_the_entries_that_its_followers_need) {
  RaftNode node = follower_of({1, 2, 2, 2});
  step(node, chunk(0, "all", true));
  next_output(node);
  tick_to_candidacy(node);
  next_output(node);
  grant(node, 3);
  next_output(node);
  ASSERT_EQUAL(Role::kLeader, node.role());

  CPPUNIT_ASSERT(!install(node, kSnapshotLast, founded_by(3)));

  CPPUNIT_ASSERT_EQUAL(Index{1}, node.log().first_index());
}

}  // namespace raft::snapshot_paper_test
