// The receiver of InstallSnapshot, compared with its rules on all small inputs
// (Fig. 13): which chunks it stores, and when it installs a snapshot.
#include "tests/paper/chunks.h"
#include "tests/paper/small_cases.h"
#include "tests/support/test.h"

namespace raft::snapshot_cases_test {

std::string name_of(Role role) {
  if (role == Role::kLeader) return "leader";
  return role == Role::kFollower ? "follower" : "candidate";
}

// Gives a follower this role. An election raises its term by one.
void take_role(RaftNode& node, Role role) {
  if (role == Role::kFollower) return;
  tick_to_candidacy(node);
  finish_work(node);
  if (role == Role::kLeader) grant(node, 3);
  finish_work(node);
}

std::string arrival_of(const InstallSnapshot& args, const RaftNode& node) {
  return "A " + name_of(node.role()) + " in term " +
         as_text(node.current_term()) + " has commit index " +
         as_text(node.commit_index()) + ". It gets " +
         (args.done ? "the last" : "a") + " chunk of term " +
         as_text(args.term) + " at offset " + as_text(args.offset) + ". ";
}

// `receiver` has the first 4 bytes of node 1's snapshot up to entry 3.
void check_chunk(const RaftNode& receiver, const InstallSnapshot& args) {
  RaftNode node = receiver;
  run_down_timer(node);
  const std::string where = arrival_of(args, node);

  const ChunkStep done = step(node, args, where);

  finish_work(node);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "The response's term:", node.current_term(), done.result.term);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "Its commit index afterwards:",
                               receiver.commit_index(),
                               node.commit_index());
  if (args.term < receiver.current_term()) {
    CPPUNIT_ASSERT_MESSAGE(where + "It stores the chunk.", !done.stored);
    CPPUNIT_ASSERT_MESSAGE(
        where + "It follows the sender.",
        node.leader() == receiver.leader() && node.idle_ticks() == 0);
    return;
  }
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The response's last_included_index:",
                               Index{3},
                               done.result.last_included_index);
  const bool is_skipped = !done.stored && done.result.offset == args.offset;
  if (is_skipped && node.commit_index() >= 3) return;
  CPPUNIT_ASSERT_MESSAGE(
      where + "It does not follow the sender, with a new election timeout.",
      has_just_followed(node, args.leader_id));
  CPPUNIT_ASSERT_MESSAGE(
      where + "It stores the chunk, or responds with another offset.",
      node.last_applied() <= 3);
  const std::uint64_t lacked = args.term == kTerm ? 4 : 0;
  const bool is_next = args.offset == lacked;
  CPPUNIT_ASSERT_MESSAGE(
      where + (is_next ? "It does not store it." : "It stores it."),
      done.stored.has_value() == is_next);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The response's offset:",
                               is_next ? lacked + 4 : lacked,
                               done.result.offset);
}

// Calls `check` with each small case of a receiver and a chunk.
void for_each_chunk(void (*check)(const RaftNode&, const InstallSnapshot&)) {
  for (const Role role : {Role::kFollower, Role::kCandidate, Role::kLeader}) {
    for (Index committed = 2; committed <= 4; ++committed) {
      RaftNode node = follower_of({1, 2, 2, 2});
      step(node, chunk(0, "abcd"));
      step(node, append(4, 2, {}, committed));
      take_role(node, role);
      const Term own = node.current_term();
      for (Term term = own - 1; term <= own + 1; ++term) {
        if (role == Role::kLeader && term == own) continue;  // Election Safety
        for (const std::uint64_t offset : {0U, 4U, 8U}) {
          InstallSnapshot args = chunk(offset, "abcd");
          args.term = term;
          check(node, args);
          args.done = true;
          check(node, args);
        }
      }
    }
  }
}

// A node rejects each chunk of an earlier term, and follows the sender of any
// other chunk of a snapshot that it needs, whether it stores that chunk or not.
TEST(each_chunk_is_rejected_or_shows_a_living_leader_fig_13) {
  for_each_chunk(check_chunk);
}

// A node also follows the sender of a snapshot that brings nothing new.
TEST(a_chunk_of_what_is_committed_shows_a_living_leader_fig_13) {
  for_each_chunk([](const RaftNode& receiver, const InstallSnapshot& args) {
    if (args.term < receiver.current_term()) return;
    if (receiver.commit_index() < args.last_included_index) return;
    RaftNode node = receiver;
    run_down_timer(node);
    const std::string where = arrival_of(args, node);

    step(node, args, where);
    finish_work(node);

    CPPUNIT_ASSERT_MESSAGE(where + "It does not follow the sender.",
                           has_just_followed(node, args.leader_id));
  });
}

void check_second_chunk(bool is_complete, const InstallSnapshot& args) {
  RaftNode node = follower_of({});
  step(node, chunk(0, "abcd", is_complete));
  finish_work(node);
  const std::string where =
      std::string(is_complete ? "The file is complete. " : "") +
      (args.done ? "The last" : "A") + " chunk of the snapshot up to " +
      as_text(args.last_included_index) + " arrives in term " +
      as_text(args.term) + ", at offset " + as_text(args.offset) + ". ";

  const ChunkStep done = step(node, args, where);

  const bool starts_over = args.term > kTerm || args.last_included_index > 3;
  const bool is_late = !starts_over && args.last_included_index < 3;
  const std::uint64_t lacked = starts_over ? 0 : 4;
  const bool is_next =
      args.offset == lacked && !is_late && (starts_over || !is_complete);
  CPPUNIT_ASSERT_MESSAGE(
      where + (is_next ? "It is not stored." : "It is stored."),
      done.stored.has_value() == is_next);
  const bool is_loaded = next_output(node).received_snapshot.has_value();
  CPPUNIT_ASSERT_MESSAGE(
      where + (is_loaded ? "The file is loaded." : "The file is not loaded."),
      is_loaded == (is_next && args.done));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The response's last_included_index:",
                               args.last_included_index,
                               done.result.last_included_index);
  // The leader ignores the response to a late chunk, so any offset is right
  // there. A repeated first chunk shows what has become of the file.
  const ChunkStep telling = is_late ? step(node, chunk(0, "ab"), where) : done;
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The first byte that the node lacks:",
                               is_next ? lacked + args.data.size() : lacked,
                               telling.result.offset);
}

// A follower starts its file over for another leader or a newer snapshot, and
// stores only the chunk that continues its file.
TEST(each_second_chunk_is_stored_only_in_its_own_file_fig_13_2) {
  for (const Term term : {kTerm, kTerm + 1}) {
    for (const EntryId last : {EntryId{1, 1}, {2, 2}, {3, 2}, {4, 2}, {5, 3}}) {
      for (const std::uint64_t offset : {0U, 2U, 4U, 8U}) {
        for (const bool done : {false, true}) {
          InstallSnapshot args = chunk(offset, "efg", done, last);
          args.term = term;
          check_second_chunk(false, args);
          check_second_chunk(true, args);
        }
      }
    }
  }
}

// True if the node, during a later write, tells its next leader that it is
// storing a chunk. That leader would ignore the response.
bool still_claims_a_chunk(RaftNode& node) {
  const Index last = node.log().last_index();
  const Term term = node.current_term() + 1;
  AppendEntries args = append(last, node.log().last_term(), {term}, last + 1);
  args.term = term;
  node.receive({.from = kLeader, .to = kSelf, .message = args});
  finish_work(node);
  node.compact(last + 1, 0);
  next_output(node);
  args = append(last + 1, term);
  args.term = term;
  node.receive({.from = kLeader, .to = kSelf, .message = args});
  const Message result = node.take_output().messages.at(0).message;
  return std::get<AppendEntriesResult>(result).is_storing;
}

// `on_disk` is the last entry that the node has handed to its disk.
void check_install(RaftNode node, Index on_disk) {
  const RaftNode before = node;
  const std::string where = "A " + name_of(node.role()) + " has the log [" +
                            terms_in(node.log()) + "] with commit index " +
                            as_text(node.commit_index()) +
                            (node.is_writing() ? ", and is writing. " : ". ");

  const bool is_installed = install(node, kSnapshotLast, founded_by(3));

  if (before.commit_index() >= 3 || before.role() == Role::kLeader) {
    CPPUNIT_ASSERT_MESSAGE(where + "It installs the snapshot.", !is_installed);
  } else if (before.role() == Role::kFollower) {  // A candidate may do either.
    CPPUNIT_ASSERT_MESSAGE(where + "It refuses the snapshot.", is_installed);
  }
  const EntryId base = is_installed ? kSnapshotLast : EntryId{};
  const bool is_kept = before.log().matches(base.index, base.term);
  CPPUNIT_ASSERT_MESSAGE(where + "Its log's base is wrong afterwards.",
                         node.log().base() == base);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "Its log afterwards:",
      is_kept ? terms_in(before.log().from(base.index + 1, SIZE_MAX)) : "",
      terms_in(node.log()));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "snapshot_.index afterwards:", base.index, node.snapshot_index());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "commit_index_ afterwards:",
                               std::max(base.index, before.commit_index()),
                               node.commit_index());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "last_applied_ afterwards:",
                               std::max(base.index, before.last_applied()),
                               node.last_applied());
  CPPUNIT_ASSERT_MESSAGE(where + "Its term or its vote changes.",
                         node.current_term() == before.current_term() &&
                             node.voted_for() == before.voted_for());
  if (is_installed) {
    const Compaction compaction =
        next_output(node).write.value().compaction.value();
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "snapshot_.term afterwards:", base.term, compaction.base.term);
    CPPUNIT_ASSERT_MESSAGE(
        where + "taken_index_ or durable_index_ is too high afterwards.",
        compaction.stored <= (is_kept ? on_disk : 0));
  }
  CPPUNIT_ASSERT_MESSAGE(where + "It does not end the transfer.",
                         !still_claims_a_chunk(node));
}

// A node gets entries while it loads a snapshot up to entry 3, of term 2. It
// installs the snapshot unless it leads or has committed as much, and keeps the
// entries that continue the snapshot.
TEST(each_small_log_installs_or_refuses_a_snapshot_fig_13) {
  const std::vector<Terms> logs = {{},
                                   {1},
                                   {1, 2},
                                   {1, 2, 2},
                                   {1, 2, 2, 2},
                                   {1, 2, 2, 3, kTerm},
                                   {1, 1, 1},
                                   {1, 1, 1, 2},
                                   {1, 2, 3, 3}};
  for (const Terms& terms : logs) {
    const Index shared = last_shared(terms, {1, 2, 2, 2});
    for (Index committed = 0; committed <= shared; ++committed) {
      RaftNode node = follower_of({});
      step(node, chunk(0, "all", true));
      finish_work(node);
      AppendEntries args = append(0, 0, terms, committed);
      args.term = kTerm + 1;
      node.receive(
          {.from = 3,
           .to = kSelf,
           .message = favored({.term = args.term, .candidate_id = 3})});
      next_output(node);
      node.receive({.from = kLeader, .to = kSelf, .message = args});

      check_install(node, 0);  // The entries wait while the vote is written.
      next_output(node);
      check_install(node, terms.size());  // They are being written.
      finish_work(node);
      check_install(node, terms.size());
      take_role(node, Role::kCandidate);
      check_install(node, terms.size());
      if (shared < 3) continue;  // Such a log wins no election (§5.4.1).
      take_role(node, Role::kLeader);
      check_install(node, terms.size() + 1);
    }
  }
}

// The node has the whole snapshot and is loading it, when the leader repeats
// the last chunk.
TEST(a_chunk_that_comes_during_the_loading_shows_a_living_leader_fig_13) {
  RaftNode node = follower_of({});
  step(node, chunk(0, "all", true));
  run_down_timer(node);

  step(node, chunk(0, "all", true));

  CPPUNIT_ASSERT_MESSAGE("The chunk does not restart the election timer.",
                         has_just_followed(node, kLeader));
}

// While the snapshot up to entry 3 loads, one up to entry 5 begins to arrive.
TEST(installing_a_snapshot_keeps_the_transfer_of_a_newer_one_fig_13) {
  const EntryId newer{.index = 5, .term = 3};
  RaftNode node = follower_of({});
  step(node, chunk(0, "all", true));
  finish_work(node);
  step(node, chunk(0, "abcd", false, newer));

  install(node, kSnapshotLast, founded_by(3));
  finish_work(node);

  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      "The offset after the newer snapshot's second chunk:",
      std::uint64_t{8},
      step(node, chunk(4, "efgh", false, newer)).result.offset);
}

}  // namespace raft::snapshot_cases_test
