// Which decisions a node logs at the default level, and the sentences that no
// simulated run has. tests/sim/log_judge/log_judge.h judges all others.
#include "common/decisions/decision_log.h"

#include <string>

#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::decision_log_test {

using namespace std::literals;
using namespace decision;

struct Fixture : Test {
  std::string logged(const Decisions& decisions) {
    std::string text;
    for (const auto& line : log.lines_for(decisions, now))
      text += line.text + "\n";
    return text;
  }

  std::string campaign_in(decision::Term term) {
    return logged({LearnsOfTerm{.term = term}, Campaigns{.term = term}});
  }

  DecisionLog log{1, "data", /*is_debugging=*/false};
  TimePoint now = {};
};

TEST(a_pre_vote_for_another_term_is_no_repeat) {
  for (const decision::Term term : {3U, 4U}) {
    const Votes yes{
        .candidate = 2, .term = term, .is_pre_vote = true, .is_granted = true};
    expect_part("node 1 would vote for node 2: ", logged({yes}));
  }
}

TEST(a_refusal_that_repeats_is_logged_once_although_the_log_grows) {
  Votes refusal{.candidate = 2,
                .term = 3,
                .is_pre_vote = true,
                .own_log = {.term = 2, .index = 5},
                .obstacle = Votes::kOlderLog};
  expect_part("node 1 would not vote for node 2: ", logged({refusal}));

  for (int i = 0; i < 100; ++i) {
    now += 1s;
    ++refusal.own_log.index;
    CPPUNIT_ASSERT_EQUAL(""s, logged({refusal}));
  }
}

TEST(a_check_of_the_address_is_only_for_debugging_but_a_clone_is_logged) {
  Votes refusal{.candidate = 2,
                .term = 1,
                .is_pre_vote = true,
                .obstacle = Votes::kUncheckedAddress};
  DecisionLog debug_log{1, "data", /*is_debugging=*/true};

  CPPUNIT_ASSERT_EQUAL(""s, logged({refusal}));
  expect_part("first checks node 2's address",
              debug_log.lines_for({refusal}, now).at(0).text);

  refusal.obstacle = Votes::kOtherProcess;
  expect_part("another process has responded", logged({refusal}));
}

TEST(a_node_that_loses_and_finds_its_leader_in_turns_logs_that_once) {
  const Decisions flap = {Campaigns{.term = 3, .is_pre_vote = true},
                          LearnsOfTerm{.term = 2, .leader = 3}};
  const std::string line = "node 1 asks for pre-votes for term 3\n";
  CPPUNIT_ASSERT_EQUAL(line, logged(flap));

  now += DecisionLog::kRepeatTime;
  CPPUNIT_ASSERT_EQUAL(""s, logged(flap));

  now += DecisionLog::kRepeatTime + 1s;
  CPPUNIT_ASSERT_EQUAL(line, logged(flap));
}

TEST(
    of_many_elections_without_a_winner_the_first_three_and_the_last_are_logged) {
  for (decision::Term term = 1; term <= 3; ++term) {
    expect_part("becomes a candidate", campaign_in(term));
  }
  expect_part("has heard of no winner in 3 elections", campaign_in(4));
  for (decision::Term term = 5; term <= 99; ++term) {
    CPPUNIT_ASSERT_EQUAL(""s, campaign_in(term));
  }

  CPPUNIT_ASSERT_EQUAL(
      "node 1 becomes a candidate in term 99 and votes for itself\n"s,
      logged({LearnsOfTerm{.term = 99, .leader = 2}}));
}

TEST(a_vote_that_figure_2_forbids_is_called_so) {
  const Votes vote{.candidate = 2,
                   .term = 3,
                   .earlier_vote = 3,
                   .obstacle = Votes::kEarlierVote,
                   .is_granted = true,
                   .is_recorded = true};

  expect_part("this breaks Figure 2, because it has already voted for node 3",
              logged({vote}));
}

TEST(a_granted_request_that_leaves_the_vote_free_is_not_called_a_vote) {
  CPPUNIT_ASSERT_EQUAL(
      "node 1 grants the RequestVote of node 2 in term 3, but records no vote\n"s,
      logged({Votes{.candidate = 2, .term = 3, .is_granted = true}}));
}

TEST(a_refusal_by_an_unknown_rule_gets_no_reason) {
  CPPUNIT_ASSERT_EQUAL("node 1 refuses to vote for node 2 in term 3\n"s,
                       logged({Votes{.candidate = 2, .term = 3}}));
}

TEST(a_loss_names_the_remedy_of_its_stage) {
  const auto loss = [this](FindsLoss::Remedy remedy) {
    return logged(
        {FindsLoss{.follower = 2, .first = 1, .last = 4, .remedy = remedy}});
  };

  expect_part("restart the leader, which", loss(FindsLoss::kRestartLeader));
  expect_part("That is not safe", loss(FindsLoss::kElectOtherLeader));
  expect_part("add-member with a new id", loss(FindsLoss::kReplaceMember));
}

}  // namespace raft::decision_log_test
