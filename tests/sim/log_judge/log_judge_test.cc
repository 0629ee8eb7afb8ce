// Each sentence that a simulated server logs is true, and none is missing. The
// judge that says so refuses false sentences which the tests plant.
#include "tests/sim/log_judge/log_judge.h"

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
    return line.text.find(part) != std::string::npos;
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
// In this run, a majority comes back with old disks. Then a guard refuses the
// leader's requests until its node campaigns.
TEST(a_campaign_needs_no_reason_if_the_guard_has_refused_the_leader) {
  const LogVerdict verdict = judge_logs({.seed = 20822495}, 1);

  if (!verdict.faults.empty()) CPPUNIT_FAIL(verdict.faults.front());
  CPPUNIT_ASSERT(
      verdict.true_forms.contains("node # asks for pre-votes for term #"));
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
  expect_part(
      "false: ", first_fault([](Lines& lines, bool) {
        for (DecisionLog::Line& line : lines) {
          if (line.text.find("becomes a candidate") == std::string::npos)
            continue;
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
