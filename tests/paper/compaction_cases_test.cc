// A node with a compacted log, compared with its rules on all small inputs
// (§7): which entries it keeps, which it accepts, and what it sends instead.
#include <algorithm>

#include "tests/paper/chunks.h"
#include "tests/paper/leader.h"
#include "tests/paper/small_cases.h"
#include "tests/support/test.h"

namespace raft::compaction_cases_test {

// `follower` has had the log `own`. The request has all entries of the log
// `leader` after index `prev`.
void check_request(const RaftNode& follower,
                   const Terms& own,
                   const Terms& leader,
                   Index prev,
                   Index leader_commit) {
  RaftNode node = follower;
  const Index base = node.log().base().index;
  const Index committed = node.commit_index();
  AppendEntries args =
      append(prev, log_of(leader).term_at(prev), {}, leader_commit);
  args.entries = log_of(leader).from(prev + 1, SIZE_MAX);
  args.read_round = 7;
  const std::string where =
      "The follower has " + as_text(own) + " with base " + as_text(base) +
      " and commit index " + as_text(committed) + ". It gets " + as_text(args) +
      ", with leader_commit " + as_text(leader_commit) + ". ";

  const AppendEntriesResult result = step(node, args).result;

  finish_work(node);
  const Index shared = last_shared(own, leader);
  const bool fits = prev <= shared;
  CPPUNIT_ASSERT_MESSAGE(
      where + (fits ? "It rejects that." : "It accepts that."),
      result.success == fits);
  CPPUNIT_ASSERT_MESSAGE(where + "It does not follow the sender.",
                         has_just_followed(node, kLeader));
  CPPUNIT_ASSERT_MESSAGE(
      where + "The response's term or read_round is wrong.",
      result.term == kTerm && result.read_round == args.read_round);
  const Index match = fits ? result.match_index : 0;
  if (fits) {
    // If a request begins before the base, it is enough that the follower
    // confirms the base, because the leader then sends the later entries again.
    const Index least = prev < base ? base : leader.size();
    const Index most = std::max<Index>(leader.size(), committed);
    CPPUNIT_ASSERT_MESSAGE(
        where + "It responds with match_index " + as_text(match) + ".",
        least <= match && match <= most);
    CPPUNIT_ASSERT_MESSAGE(
        where + "The response names an entry that its log lacks.",
        node.log().matches(match, result.match_term));
  }
  // The follower may store more entries than it confirms.
  const bool has_changed = entries_in(node.log()) != entries_in(follower.log());
  const bool is_stored =
      fits && shared < leader.size() && (match > shared || has_changed);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "Its entries after the base:",
      terms_in(log_of(is_stored ? leader : own).from(base + 1, SIZE_MAX)),
      terms_in(node.log()));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "Its commit index afterwards:",
      std::max(committed, std::min(leader_commit, match)),
      node.commit_index());
}

// A request may begin and end before the base, at it, or after it. Only the
// entries after the base can differ from the leader's.
TEST(each_small_request_is_checked_only_after_the_base_5_3) {
  const std::vector<Terms> leaders = {{1},
                                      {1, 2},
                                      {1, 2, 2},
                                      {1, 2, 2, 3},
                                      {1, 2, kTerm},
                                      {1, 2, 2, kTerm, kTerm}};
  for (const Terms& own : {Terms{1, 2}, {1, 2, 2, 3}}) {
    for (const Index base : {1U, 2U}) {
      RaftNode node = follower_of(own);
      step(node, append(2, 2, {}, 2));
      node.compact(base, 0);
      node.compact(2, SIZE_MAX);  // The snapshot may reach beyond the base.
      run_down_timer(node);
      for (const Terms& leader : leaders) {
        for (Index prev = 0; prev <= leader.size(); ++prev) {
          check_request(node, own, leader, prev, 1);
          check_request(node, own, leader, prev, 9);
        }
      }
    }
  }
}

// A log counts its bytes in blocks, and a command of this size fills one.
constexpr std::size_t kEntryBytes = 64 * 1024;

// The leader of five nodes, which has applied four large entries, of the terms
// 1 2 2 3, and its no-op. Nodes 2 and 5 have not responded yet.
RaftNode leader_of_large_entries(std::size_t kept_bytes_min) {
  RaftOptions options = raft_options_of({.nodes = 5});
  options.kept_bytes_min = kept_bytes_min;
  RaftLog log = log_after({}, founded_by(5));
  for (Entry& entry : entries_of(1, {1, 2, 2, 3})) {
    entry.command.resize(kEntryBytes, 'x');
    log.append(entry);
  }
  RaftNode leader(options, {.hard_state = {kTerm - 1}, .log = log});
  make_leader(leader, 5, [&] { next_output(leader); });
  success(leader, 3, 5);
  success(leader, 4, 5);
  finish_work(leader);
  return leader;
}

// `kept_min` and `kept_max` are in entries.
void check_compact(RaftNode leader,
                   Index index,
                   Index kept_min,
                   Index kept_max) {
  const Index lacked = std::min(leader.next_index(2), leader.next_index(5));
  const Index lacked_by_other =
      std::max(leader.next_index(2), leader.next_index(5));
  const EntryId last{.index = index, .term = leader.log().term_at(index)};

  leader.compact(index, kept_max * kEntryBytes);

  // The first entry that stays, if followers want those from `wanted` on.
  const auto first_for = [&](Index wanted) {
    const auto must_stay = [&](Index entry) {
      const Index from_the_end = 5 - entry;
      const bool is_wanted = entry >= wanted || from_the_end <= kept_min;
      return entry > index || (is_wanted && from_the_end <= kept_max);
    };
    Index first = 1;
    while (!must_stay(first)) ++first;
    return first;
  };
  const Index first = first_for(lacked);
  // If the slowest follower needs the snapshot anyway, the log need not keep
  // anything for it.
  const Index first_max = lacked < first ? first_for(lacked_by_other) : first;
  const std::string where = "The snapshot ends at " + as_text(index) +
                            ", and a follower lacks entry " + as_text(lacked) +
                            ". In entries, kept_bytes_min is " +
                            as_text(kept_min) + " and kept_bytes_max " +
                            as_text(kept_max) + ". ";
  const Index actual = leader.log().first_index();
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The log's first index:",
                               std::clamp(actual, first, first_max),
                               leader.log().first_index());
  const std::optional<Write> write = next_output(leader).write;
  CPPUNIT_ASSERT_MESSAGE(
      where + "snapshot_ has a wrong index or term.",
      write && write->compaction && write->compaction->base == last);
}

// A log keeps what its snapshot lacks. Within kept_bytes_max, it also keeps its
// last kept_bytes_min bytes, and what any follower lacks, even a silent one. It
// may leave out a follower that lacks more than that limit.
TEST(each_compaction_keeps_what_is_wanted_within_its_limit_7) {
  for (const Index kept_min : {0U, 2U}) {
    const RaftNode elected = leader_of_large_entries(kept_min * kEntryBytes);
    for (const Index has : {0U, 1U, 3U}) {
      RaftNode leader = elected;
      refusal(leader, 5, has, leader.log().term_at(has));
      for (int ticks = 0; ticks < 5 * kSilentTicksMax; ++ticks) {
        hear_from_followers(leader);
        leader.tick();
      }
      finish_work(leader);
      for (const Index index : {1U, 3U, 4U}) {
        for (const Index kept_max : {0U, 1U, 3U, 9U}) {
          check_compact(leader, index, kept_min, kept_max);
        }
      }
    }
  }
}

void check_progress(const RaftLog& log, Progress progress, EntryId snapshot) {
  const Index next = progress.next_index;
  const bool is_gone = next <= log.base().index;
  const std::string where = "The base is entry " + as_text(log.base().index) +
                            ", next_index is " + as_text(next) +
                            ", and match_index is " +
                            as_text(progress.match_index) + ". ";
  CPPUNIT_ASSERT_MESSAGE(
      where + "needs_snapshot is " + (is_gone ? "false." : "true."),
      progress.needs_snapshot(log) == is_gone);

  const EntryId expected =
      is_gone ? snapshot : EntryId{next - 1, log.term_at(next - 1)};
  for (const std::uint64_t offset : {0U, 4U}) {
    if (is_gone) progress.transfer = {.last = snapshot, .offset = offset};
    const EntryId previous = progress.previous_entry(log);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "The previous entry's index:", expected.index, previous.index);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "The previous entry's term:", expected.term, previous.term);
  }
}

// A follower needs a snapshot exactly if its next entry is gone. That snapshot
// may end before the log's base, at it, or after it.
TEST(each_follower_continues_after_an_entry_or_its_snapshot_7) {
  const RaftLog whole = log_of({1, 2, 2, 3});
  for (Index base = 0; base <= 4; ++base) {
    RaftLog log = whole;
    log.forget_before(base + 1);
    for (Index next = 1; next <= 5; ++next) {
      for (Index last = std::min<Index>(next, 4); last <= 4; ++last) {
        const EntryId snapshot{.index = last, .term = whole.term_at(last)};
        check_progress(log, {.next_index = next}, snapshot);
        check_progress(
            log, {.next_index = next, .match_index = next - 1}, snapshot);
      }
    }
  }
}

std::string name_of_chunk(EntryId last, std::uint64_t offset) {
  return "[entry " + as_text(last.index) + " of term " + as_text(last.term) +
         ", offset " + as_text(offset) + "]";
}

// The names of the chunks that the leader sends now.
std::string next_chunks(RaftNode& leader) {
  std::string names;
  for (const Envelope& envelope : messages_of(next_output(leader))) {
    if (const auto* args = std::get_if<InstallSnapshot>(&envelope.message)) {
      names += name_of_chunk(
          {args->last_included_index, args->last_included_term}, args->offset);
    }
  }
  return names;
}

void check_transfer(RaftNode leader, std::uint64_t confirmed, Index base) {
  constexpr EntryId kOlder{.index = 2, .term = 2};
  constexpr EntryId kNewer{.index = 4, .term = 3};
  const std::string where = "The follower has confirmed " + as_text(confirmed) +
                            " bytes, and the new base is entry " +
                            as_text(base) + ". The chunks ";
  leader.compact(kOlder.index, 0);
  refusal(leader, 2, 0, 0);
  finish_work(leader);
  if (confirmed > 0) {
    leader.receive(
        {.from = 2,
         .to = kLeader,
         .message = InstallSnapshotResult{kTerm, kOlder.index, confirmed}});
    finish_work(leader);
  }
  leader.compact(kNewer.index, (4 - base) * kEntryBytes);
  const bool must_switch = confirmed == 0 && kOlder.index < base;
  const std::string lost =
      name_of_chunk(must_switch ? kNewer : kOlder, confirmed);
  // The first chunk of the newer snapshot need not wait for a heartbeat.
  if (must_switch) {
    const std::string early = next_chunks(leader);
    CPPUNIT_ASSERT_MESSAGE(where + "before the next heartbeat: " + early,
                           early.empty() || early == lost);
  }

  for (const bool is_alive : {true, true, false, false, true}) {
    if (is_alive) refusal(leader, 2, 0, 0);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "between two heartbeats:", std::string(), next_chunks(leader));
    tick_to_heartbeat(leader);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(where +
                                     "with a heartbeat, if the last one had " +
                                     (is_alive ? "a" : "no") + " response:",
                                 is_alive ? lost : "",
                                 next_chunks(leader));
  }
}

// The leader takes a newer snapshot during a transfer, whose chunks are lost
// from then on. A living follower gets a chunk again with each heartbeat. The
// leader switches to the newer snapshot only if no byte is confirmed yet, and
// its log no longer continues the older one.
TEST(each_transfer_repeats_the_right_chunk_to_a_living_follower_7) {
  const RaftNode leader = leader_of_large_entries(0);
  for (const std::uint64_t confirmed : {0U, 1U, 5'000'000U}) {
    for (Index base = 2; base <= 4; ++base)
      check_transfer(leader, confirmed, base);
  }
}

}  // namespace raft::compaction_cases_test
