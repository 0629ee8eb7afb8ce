// The follower of a fixed leader, compared with its rules on all small inputs:
// what it accepts, commits, stores and applies.
#include "tests/paper/bounded_while.h"
#include "tests/paper/follower.h"
#include "tests/paper/small_cases.h"
#include "tests/support/test.h"

namespace raft::follower_cases_test {

// The request with all entries of the log `leader` after index `prev`.
AppendEntries request_for(const Terms& leader, Index prev) {
  const RaftLog log = log_of(leader);
  AppendEntries args = append(prev, log.term_at(prev));
  args.entries = log.from(prev + 1, SIZE_MAX);
  return args;
}

// The last entry that a follower can be sure to share with its leader, after a
// request has shown that their logs match up to index `proved`. Only the leader
// makes entries of its term, so such an entry vouches for the whole log.
Index last_certain(const RaftLog& log, Index proved) {
  return log.last_term() == kTerm ? log.last_index() : proved;
}

void check_request(const Terms& own, const Terms& leader, Index prev) {
  RaftNode node = follower_of(own);
  const AppendEntries args = request_for(leader, prev);
  const std::string where =
      "The follower has " + as_text(own) + ", and gets " + as_text(args) + ". ";

  const Step done = step(node, args);

  const Index shared = last_shared(own, leader);
  const bool fits = prev <= shared;
  const bool brings_news = fits && shared < leader.size();
  CPPUNIT_ASSERT_MESSAGE(
      where + (fits ? "It rejects that." : "It accepts that."),
      done.result.success == fits);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "Its log afterwards:",
                               terms_in(log_of(brings_news ? leader : own)),
                               terms_in(node.log()));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The number of entries that it writes:",
                               brings_news ? leader.size() - shared : 0,
                               Index{written_entries(done.output).size()});
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "The response's term:", kTerm, done.result.term);
  if (!fits) return;
  const Index match = done.result.match_index;
  CPPUNIT_ASSERT_MESSAGE(
      where + "It responds with match_index " + as_text(match) + ".",
      leader.size() <= match &&
          match <= last_certain(node.log(), leader.size()));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The response's match_term:",
                               node.log().term_at(match),
                               done.result.match_term);
}

// A follower accepts a request exactly if it has the previous entry. It then
// changes its log only from the first entry on that it lacks (§5.3).
TEST(each_small_log_handles_each_small_request_5_3) {
  const std::vector<Terms> logs = all_logs(3, {2, 3, kTerm});
  for (const Terms& own : logs) {
    for (const Terms& leader : logs) {
      if (!has_log_matching(own, leader)) continue;
      // A log with an entry of the leader's term has no conflict.
      const bool has_conflict =
          last_shared(own, leader) < std::min(own.size(), leader.size());
      if (has_conflict && own.back() == kTerm) continue;
      for (Index prev = 0; prev <= leader.size(); ++prev) {
        check_request(own, leader, prev);
      }
    }
  }
}

void check_commit(Index committed,
                  const Terms& leader,
                  Index prev,
                  Index leader_commit) {
  const Terms own = {1, 1, 2};
  RaftNode node = follower_of(own);
  if (committed > 0) step(node, append(committed, 1, {}, committed));
  AppendEntries args = request_for(leader, prev);
  args.leader_commit = leader_commit;

  const bool is_accepted = step(node, args).result.success;

  const std::string where =
      "The follower has " + as_text(own) + " with commit index " +
      as_text(committed) + ". It gets " + as_text(args) +
      ", with leader_commit " + as_text(leader_commit) + ". ";
  const bool fits = prev <= last_shared(own, leader);
  const Index proved = fits ? leader.size() : 0;
  CPPUNIT_ASSERT_MESSAGE(
      where + (fits ? "It rejects that." : "It accepts that."),
      is_accepted == fits);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "Its commit index afterwards:",
      std::max(committed, std::min(leader_commit, proved)),
      node.commit_index());
}

// A follower commits what the leader has committed and the request has proved.
// Its commit index never falls.
TEST(each_small_request_commits_what_it_proves_fig_2_append_entries_5) {
  const std::vector<Terms> logs = {
      {}, {1}, {1, 1}, {1, 1, 2}, {1, 1, 3}, {1, 1, 2, kTerm}};
  for (const Terms& leader : logs) {
    for (Index prev = 0; prev <= leader.size(); ++prev) {
      for (const Index committed : {0U, 2U}) {
        for (Index leader_commit = 0; leader_commit <= 5; ++leader_commit) {
          check_commit(committed, leader, prev, leader_commit);
        }
      }
    }
  }
}

// A request of the given kind, for a follower with this log.
AppendEntries request_of(const std::string& kind, const RaftLog& log) {
  const Index last = log.last_index();
  const Term term = log.last_term();
  if (kind == "a heartbeat") return append(last, term);
  if (kind == "a gap") return append(last + 1, term);
  if (kind == "two entries") return append(last, term, {term, term});
  return append(last - 1, log.term_at(last - 1), {term + 1});
}

// Whatever the responses say, they leave together with all entries that the
// disk lacks (Fig. 2, persistent state).
TEST(responses_of_any_kind_leave_with_all_new_entries_fig_2) {
  const std::vector<std::string> kinds = {
      "a heartbeat", "a gap", "two entries", "a conflict"};
  for (const std::string& first : kinds) {
    for (const std::string& second : kinds) {
      RaftNode node = node_of({.id = kSelf,
                               .term = kTerm,
                               .log = log_of({1, 1}),
                               .message_bytes_max = 1});
      Disk disk{.entries = entries_in(node.log())};
      node.receive({kLeader, kSelf, request_of(first, node.log())});
      node.receive({kLeader, kSelf, request_of(second, node.log())});

      const Output output = next_output(node);

      const std::string where =
          "The requests bring " + first + ", and then " + second + ". ";
      CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The responses in the Write:",
                                   std::size_t{2},
                                   messages_of(output).size());
      store(disk, output.write.value());
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          where + "The disk's log when the responses leave:",
          terms_in(node.log()),
          terms_in(disk.entries));
      CPPUNIT_ASSERT_MESSAGE(where + "A second Write follows.",
                             !next_output(node).write);
    }
  }
}

// `sizes` has the bytes of each entry's command.
void check_parts(const std::vector<std::uint64_t>& sizes, Index committed) {
  constexpr std::size_t kLimit = 4;
  RaftLog log;
  for (const std::size_t size : sizes) {
    log.append({1, log.last_index() + 1, std::string(size, 'x')});
  }
  RaftNode node({.id = kSelf,
                 .members = {1, 2, 3},
                 .leader = kLeader,
                 .term = kTerm,
                 .apply_bytes_max = kLimit},
                log);
  node.receive({kLeader, kSelf, append(log.last_index(), 1, {}, committed)});
  const std::string where = "The commands have " + as_text(sizes) +
                            " bytes, and the commit index is " +
                            as_text(committed) + ". ";

  Index applied = 0;
  BOUNDED_WHILE (applied < committed) {
    std::size_t bytes = 0;
    const std::vector<Entry> part = next_output(node).committed;
    for (const Entry& entry : part) {
      ++applied;
      CPPUNIT_ASSERT_MESSAGE(where + "Entry " + as_text(entry.index) +
                                 " is not the next committed one.",
                             applied <= committed && entry == log.at(applied));
      CPPUNIT_ASSERT_MESSAGE(
          where + "A full part goes on with entry " + as_text(applied) + ".",
          bytes < kLimit || entry.command.empty());
      bytes += entry.command.size();
    }
    const bool may_end = applied == committed || bytes >= kLimit ||
                         bytes + sizes[applied] > kLimit;
    CPPUNIT_ASSERT_MESSAGE(
        where + "A part ends before entry " + as_text(applied + 1) + ".",
        !part.empty() && may_end);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "last_applied_ after a part:", applied, node.last_applied());
  }
}

// Committed entries are applied in order, in parts of about apply_bytes_max.
TEST(commands_of_any_sizes_are_applied_in_full_parts_5_3) {
  const std::vector<std::uint64_t> sizes = {0, 1, 3, 5};
  for (const std::uint64_t first : sizes) {
    for (const std::uint64_t second : sizes) {
      for (const std::uint64_t third : sizes) {
        check_parts({first, second, third, 1}, 2);
        check_parts({first, second, third, 1}, 4);
      }
    }
  }
}

}  // namespace raft::follower_cases_test
