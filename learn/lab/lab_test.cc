// Each experiment of the lab fails without its rule of Raft, and succeeds with
// it.
//
// The lab is a program that shows membership changes step by step. A prefix
// such as M_12 in a test's name is a row of tests/SCENARIOS.md, and a suffix
// such as _6 is a section of the paper.
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/program.h"
#include "tests/support/test.h"

namespace raft::lab_test {

// Returns the lines that the program `lab` prints, and checks that they fit
// into a terminal.
std::vector<std::string> lines_of(const std::vector<std::string>& arguments) {
  std::vector<std::string> command = {RAFT_STAGE "/lab"};
  command.insert(command.end(), arguments.begin(), arguments.end());
  Program lab(command);
  CPPUNIT_ASSERT(lab.wait() == ExitStatus{});  // success
  std::istringstream output(lab.output());
  std::vector<std::string> lines;
  for (std::string line; std::getline(output, line);) {
    CPPUNIT_ASSERT_MESSAGE(line, line.size() < 80);
    lines.push_back(line);
  }
  return lines;
}

// Returns the outcome of each run of an experiment: "WRONG: …\nRIGHT: …\n".
std::string verdicts_of(const std::string& experiment) {
  std::string verdicts;
  for (const std::string& line : lines_of({experiment})) {
    const bool is_verdict =
        line.starts_with("WRONG") || line.starts_with("RIGHT");
    if (is_verdict) verdicts += line + "\n";
  }
  return verdicts;
}

constexpr const char* kLostWrite =
    "WRONG: x was committed, and the new leader does not have it.\n"
    "RIGHT: x was not committed, so no client relies on it.\n";

void expect(const std::string& experiment, const std::string& verdicts) {
  CPPUNIT_ASSERT_EQUAL(verdicts, verdicts_of(experiment));
}

// Fig. 10: majorities of C_old and of C_new can have no server in common.
TEST(direct_switch_elects_two_leaders_fig_10) {
  expect("direct-switch",
         "WRONG: S1 and S5 both lead term 2.\n"
         "RIGHT: S1 alone leads term 2.\n");
}

// Fig. 11: at no time can C_old and C_new both decide alone.
TEST(joint_consensus_never_lets_both_sets_decide_fig_11) {
  expect("joint", "RIGHT: At no step could both groups elect a leader.\n");
}

// §6: new servers get the log before they count in majorities.
TEST(empty_server_that_counts_holds_up_writes_6) {
  expect("empty-newcomer",
         "WRONG: x waited for 7 round trips, until S4 had the log.\n"
         "RIGHT: x waited for 2 round trips. It did not wait for S4.\n");
}

// §6: a server that hears a leader ignores candidates. PreVote is not enough.
TEST(removed_server_deposes_a_leader_that_others_hear_6) {
  expect("removed-server",
         "WRONG: S4, which is being removed, has deposed S1.\n"
         "RIGHT: S1 still leads term 1.\n");
}

// §6: a leader that is not in C_new does not count itself in majorities.
TEST(leader_outside_c_new_that_counts_itself_loses_a_write_6) {
  expect("leader-leaves", kLostWrite);
}

// Errata of the dissertation, on changes of one server at a time.
TEST(M_12_change_before_a_commit_of_the_own_term_loses_a_write) {
  expect("one-at-a-time", kLostWrite);
}

// Diss. §6.2: a leader that no majority answers steps down.
TEST(E_17b_leader_without_a_majority_stops_the_cluster) {
  expect("half-connected",
         "WRONG: No write can be committed.\n"
         "RIGHT: Clients can write again.\n");
}

// Without arguments, the program lists its experiments.
TEST(list_names_every_experiment) {
  std::string list;
  for (const std::string& line : lines_of({})) list += line + "\n";

  for (const char* name : {"direct-switch",
                           "joint",
                           "empty-newcomer",
                           "removed-server",
                           "leader-leaves",
                           "one-at-a-time",
                           "half-connected"}) {
    CPPUNIT_ASSERT(list.contains("\n  " + std::string(name) + " "));
  }
}

}  // namespace raft::lab_test
