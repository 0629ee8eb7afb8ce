// Each sentence that a simulated server logs is true, and none is missing. The
// judge that says so refuses false sentences which the tests plant.
#include "tests/sim/log_judge/log_judge.h"

#include "tests/parts/driven_replica.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::log_judge_test {

using Lines = std::vector<DecisionLog::Line>;

constexpr std::uint64_t kSeeds = 30;

// Returns the forms of the true sentences, one in each line.
std::string expect_true_log(const SimOptions& options) {
  const LogVerdict verdict = judge_logs(options, kSeeds);
  if (!verdict.faults.empty()) CPPUNIT_FAIL(verdict.faults.front());
  std::string forms;
  for (const auto& [form, count] : verdict.true_forms) forms += form + "\n";
  return forms;
}

std::string first_fault(const LogForger& forger) {
  const LogVerdict verdict = judge_logs({}, kSeeds, forger);
  return verdict.faults.empty() ? "no fault" : verdict.faults.front();
}

// Replaces `truth` by `lie` in each sentence.
void expect_refused(const std::string& truth, const std::string& lie) {
  const std::string fault = first_fault([&](Lines& lines, bool) {
    for (DecisionLog::Line& line : lines) {
      const std::size_t at = line.text.find(truth);
      if (at != std::string::npos) line.text.replace(at, truth.size(), lie);
    }
  });
  expect_part("false: ", fault);
  expect_part(lie, fault);
}

void drop(Lines& lines, const std::string& part) {
  std::erase_if(lines, [&](const DecisionLog::Line& line) {
    return line.text.contains(part);
  });
}

TEST(the_log_is_true_under_timed_and_aimed_faults) {
  const std::string forms =
      expect_true_log({}) + expect_true_log({.is_aimed = true});

  expect_part("deletes entries", forms);
  if (RAFT_HAS_SESSIONS) expect_part("is a retry", forms);
  if (RAFT_HAS_ELECTIONS) expect_part("is less up-to-date", forms);
  if (RAFT_HAS_SNAPSHOTS) expect_part("has installed", forms);
  if (RAFT_HAS_SNAPSHOTS) expect_part("sends node # its snapshot", forms);
  if (RAFT_HAS_MEMBERS) expect_part("the joint configuration", forms);
}

#if RAFT_HAS_MEMBERS
// Node 2 commits entry 1, of term 1. Then a leader of term 2 has another entry
// 1, as if a majority had come back with old disks. So node 2's guard refuses
// that leader's heartbeats, and node 2 campaigns.
LogVerdict judge_campaign_against_refused_leader(const LogForger& forger = {}) {
  const AppendEntries first_entry{
      .term = 1,
      .leader_id = 1,
      .entries = {{.term = 1, .index = 1, .type = EntryType::kNoOp}},
      .leader_commit = 1};
  const AppendEntries heartbeat{
      .term = 2, .leader_id = 1, .prev_log_index = 1, .prev_log_term = 2};
  DrivenReplica follower(2);
  const auto drive = [&] {
    follower.hear(first_entry);
    BOUNDED_WHILE (follower.node().leader() != kNoNode) {
      follower.hear(heartbeat);
      follower.run_after(1);
    }
  };
  return judge_replica(follower.replica(), drive, forger);
}

TEST(a_campaign_needs_no_reason_if_the_guard_has_refused_the_leader) {
  const LogVerdict verdict = judge_campaign_against_refused_leader();

  if (!verdict.faults.empty()) CPPUNIT_FAIL(verdict.faults.front());
  CPPUNIT_ASSERT(
      verdict.true_forms.contains("node # asks for pre-votes for term #"));
}

TEST(a_leader_that_the_guard_has_refused_was_not_silent) {
  const std::string blame =
      ": it has not heard from the leader, node 1, for an election timeout";

  const LogVerdict verdict =
      judge_campaign_against_refused_leader([&](Lines& lines, bool) {
        for (DecisionLog::Line& line : lines) {
          if (line.text.ends_with("pre-votes for term 2")) line.text += blame;
        }
      });

  CPPUNIT_ASSERT(!verdict.faults.empty());
  CPPUNIT_ASSERT_EQUAL("false: node 2 asks for pre-votes for term 2" + blame,
                       verdict.faults.front());
}
#endif

TEST(the_judge_refuses_a_false_sentence_about_the_log) {
  expect_refused("the leader's entry ", "the leader's entry 1");
  expect_refused("appends", "has lost");
  if (RAFT_HAS_SESSIONS) expect_refused("skips", "applies");
  if (RAFT_HAS_SNAPSHOTS) expect_refused("it discards", "it keeps");
  if (RAFT_HAS_SNAPSHOTS) expect_refused("send entry ", "send entry 1");
  if (RAFT_HAS_MEMBERS)
    expect_refused("the joint configuration", "the configuration");
}

TEST(the_judge_misses_a_sentence_at_either_level) {
  expect_part("missing: ", first_fault([](Lines& lines, bool is_debugging) {
                if (is_debugging) drop(lines, "deletes");
              }));
  expect_part("missing at the default level: ",
              first_fault([](Lines& lines, bool is_debugging) {
                if (!is_debugging) drop(lines, "deletes");
              }));
}

#if RAFT_HAS_ELECTIONS
TEST(the_judge_refuses_a_false_sentence_about_an_election) {
  expect_refused("its own (last entry ", "its own (last entry 1");
  expect_refused("its vote was still free", "it repeats its vote");
  expect_refused("less up-to-date than", "at least as up-to-date as");
  expect_refused("the votes of nodes ", "the votes of nodes 9, ");
  expect_refused("has the later term ", "has the later term 1");
}

TEST(the_judge_refuses_a_decision_without_its_reason) {
  expect_part("false: ", first_fault([](Lines& lines, bool) {
                for (DecisionLog::Line& line : lines) {
                  if (!line.text.contains("becomes a candidate")) continue;
                  line.text.resize(line.text.find(':'));
                }
              }));
}
#endif

// With pre-votes, a node that is cut off begins no terms.
#if RAFT_HAS_ELECTIONS && !RAFT_HAS_PRE_VOTE
TEST(the_judge_refuses_elections_that_are_held_back_without_notice) {
  expect_part("missing at the default level: ",
              first_fault([](Lines& lines, bool) {
                drop(lines, "elections in a row");
              }));
}
#endif

}  // namespace raft::log_judge_test
