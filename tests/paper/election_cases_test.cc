// The rules for terms, votes and the election timer (§5.1, §5.2, §5.4.1), each
// tried in all small cases: in every role, with every vote, and for every kind
// of message.
#include <set>
#include <string>
#include <vector>

#include "tests/paper/situations.h"
#include "tests/support/test.h"

namespace raft::election_cases_test {

// All kinds of messages of node 2 that neither show a leader nor earn a vote.
std::vector<NamedMessage> messages_without_a_leader(Term term) {
  std::vector<NamedMessage> all = responses_of(term);
  all.push_back({"a hopeless RequestVote", request_of(2, term, 0, 0)});
  all.push_back({"a ReadIndex", ReadIndex{.term = term, .request_id = 5}});
  return all;
}

std::string arrival(const Situation& situation,
                    const std::string& message,
                    Term term) {
  return situation.name + " is in term 4, and gets " + message + " of term " +
         std::to_string(term) + ".";
}

TEST(a_later_term_begins_without_a_vote_or_a_leader_5_1) {
  for (const Situation& situation : situations()) {
    for (const Term term : {kTerm + 1, kTerm + 100}) {
      for (const auto& [name, message] : messages_without_a_leader(term)) {
        RaftNode node = node_in(situation);

        receive(node, 2, message);

        const std::string what = arrival(situation, name, term);
        CPPUNIT_ASSERT_EQUAL_MESSAGE(what,
                                     ElectionState{.term = term}.text(),
                                     election_state(node).text());
        CPPUNIT_ASSERT_MESSAGE(
            what + " A request needs one response.",
            is_result(message) || messages_of(next_output(node)).size() == 1);
      }
    }
  }
}

// A candidate may keep its timer or reset it. It steps down only once, so a
// reset can't postpone its next election forever.
TEST(a_later_term_resets_a_leaders_timer_but_no_followers_5_2) {
  for (const Situation& situation : situations()) {
    for (const Term term : {kTerm + 1, kTerm + 100}) {
      RaftNode node = node_in(situation);

      receive(node, 2, request_of(2, term, 0, 0));

      const int ticks = ticks_on_timer(node);
      const bool is_kept = ticks == 1;
      const bool is_reset = ticks >= kElectionTicksMin;
      CPPUNIT_ASSERT_MESSAGE(
          arrival(situation, "a hopeless RequestVote", term) +
              " Its timer had 1 tick left, and now has " +
              std::to_string(ticks) + ".",
          (is_kept && situation.role != Role::kLeader) ||
              (is_reset && situation.role != Role::kFollower));
    }
  }
}

// A waiting read gives a follower no reason to put off its election.
TEST(a_later_term_resets_no_timer_of_a_follower_with_a_read_5_2) {
  for (const Situation& situation : situations()) {
    if (situation.role != Role::kFollower) continue;
    RaftNode node = node_in(situation);
    node.read(7);

    receive(node, 2, request_of(2, kTerm + 1, 0, 0));
    BOUNDED_WHILE (!next_output(node).empty()) {
    }
    node.tick();

    CPPUNIT_ASSERT_MESSAGE(situation.name + " does not time out.",
                           node.role() != Role::kFollower);
  }
}

TEST(a_heartbeat_frees_the_vote_only_in_a_later_term_5_2) {
  for (const Situation& situation : situations()) {
    for (const Term term : {kTerm, kTerm + 1, kTerm + 100}) {
      // No term has two leaders.
      if (situation.role == Role::kLeader && term == kTerm) continue;
      RaftNode node = node_in(situation);

      receive(node, 3, AppendEntries{.term = term, .leader_id = 3});

      const ElectionState expected{
          .term = term,
          .voted_for = term == kTerm ? situation.voted_for : kNoNode,
          .leader = 3};
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          arrival(situation, "node 3's heartbeat", term),
          expected.text(),
          election_state(node).text());
    }
  }
}

// The term 2^40 is so far ahead that its message counts as damaged.
TEST(late_and_damaged_responses_change_no_role_vote_or_timer_5_1) {
  for (const Situation& situation : situations()) {
    for (const Term term : {kTerm - 1, kTerm, Term{1} << 40}) {
      // A vote of its own term is not late for a candidate.
      if (situation.role == Role::kCandidate && term == kTerm) continue;
      RaftNode node = node_in(situation);
      const std::string before = election_state(node).text();
      for (const auto& [name, message] : responses_of(term)) {
        for (const NodeId from : {2u, 3u}) receive(node, from, message);

        const std::string what = arrival(situation, name, term);
        CPPUNIT_ASSERT_EQUAL_MESSAGE(what, before, election_state(node).text());
        // A candidate that waits a little longer does no harm.
        if (situation.role == Role::kCandidate) continue;
        CPPUNIT_ASSERT_MESSAGE(what + " That resets its timer.",
                               ticks_on_timer(node) == 1);
      }
    }
  }
}

// Node `from` asks for a vote in `term`. Its log ends in the same term as the
// voter's, and has `surplus` more entries.
void check_vote(const Situation& situation,
                NodeId from,
                Term term,
                int surplus) {
  RaftNode node = node_in(situation);
  ElectionState expected =
      term > kTerm ? ElectionState{.term = term} : election_state(node);
  const bool is_repeated = term == kTerm && expected.voted_for == from;
  // If the candidate has the vote already, its log need not be checked again.
  const bool is_either_right = is_repeated && surplus < 0;
  const bool is_due = term >= kTerm && surplus >= 0 &&
                      (expected.voted_for == kNoNode || is_repeated);
  if (is_due) expected.voted_for = from;
  const Index last = node.log().last_index() + static_cast<Index>(surplus);
  const std::string what =
      arrival(situation, "node " + std::to_string(from) + "'s request", term) +
      " That node's log is " + (surplus < 0 ? "behind." : "up-to-date.");

  receive(node, from, request_of(from, term, last, node.log().last_term()));

  const std::vector<Envelope> responses = messages_of(next_output(node));
  CPPUNIT_ASSERT_MESSAGE(what + " It does not get exactly one response.",
                         responses.size() == 1 && responses[0].to == from);
  const auto response = std::get<RequestVoteResult>(responses[0].message);
  CPPUNIT_ASSERT_MESSAGE(
      what + (is_due ? " It is refused." : " It gets the vote."),
      response.vote_granted == is_due || is_either_right);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      what + " The response has the wrong term.", expected.term, response.term);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      what, expected.text(), election_state(node).text());
  const int ticks = ticks_on_timer(node);
  if (is_due && !is_repeated) {
    CPPUNIT_ASSERT_MESSAGE(what + " The vote does not reset the timer.",
                           ticks >= kElectionTicksMin);
  }
  // A step down has a rule of its own for the timer.
  if (!response.vote_granted && expected.role == situation.role) {
    CPPUNIT_ASSERT_MESSAGE(what + " The refusal resets the timer.", ticks == 1);
  }
}

TEST(a_vote_depends_only_on_term_earlier_vote_and_log_fig_2) {
  for (const Situation& situation : situations()) {
    for (const NodeId from : {2u, 3u}) {
      for (const Term term : {kTerm, kTerm + 1, kTerm - 1, kTerm - 2}) {
        for (const int surplus : {0, -1, 1}) {
          check_vote(situation, from, term, surplus);
        }
      }
    }
  }
}

std::string end_of_log(EntryId last) {
  if (last.index == 0) return "is empty";
  return "ends with entry " + std::to_string(last.index) + " of term " +
         std::to_string(last.term);
}

TEST(any_two_logs_are_compared_by_last_term_and_then_length_5_4_1) {
  std::vector<std::vector<Term>> logs = {
      {}, {1}, {2}, {3}, {1, 1}, {1, 2}, {1, 3}, {1, 2, 2}, {1, 2, 3}};
  logs.emplace_back(200, Term{2});
  std::vector<EntryId> ends = {EntryId{}};
  for (const Index index :
       {1ull, 2ull, 3ull, 4ull, 199ull, 200ull, 1ull << 32}) {
    for (const Term term : {1u, 2u, 3u}) ends.push_back({index, term});
  }
  for (const std::vector<Term>& terms : logs) {
    const RaftNode voter = follower(terms);
    const EntryId own{voter.log().last_index(), voter.log().last_term()};
    for (const EntryId other : ends) {
      RaftNode node = voter;

      const bool is_granted =
          grants(node, request_of(2, kTerm, other.index, other.term));

      const bool is_due = other.term > own.term ||
                          (other.term == own.term && other.index >= own.index);
      CPPUNIT_ASSERT_MESSAGE("The voter's log " + end_of_log(own) +
                                 ", and the candidate's " + end_of_log(other) +
                                 ". The vote is " +
                                 (is_granted ? "granted." : "refused."),
                             is_granted == is_due);
    }
  }
}

struct TickRange {
  int min = 0;
  int max = 0;
};

// Returns the timeouts that a follower draws for so many heartbeats.
std::vector<int> timeouts_in(TickRange range, int heartbeats) {
  RaftOptions options = raft_options_of({});
  options.election_ticks_min = range.min;
  options.election_ticks_max = range.max;
  RaftNode node(options,
                {.hard_state = {kTerm}, .log = log_after({}, founded_by(3))});
  std::vector<int> timeouts;
  for (; heartbeats > 0; --heartbeats) {
    receive(node, 2, AppendEntries{.term = kTerm, .leader_id = 2});
    timeouts.push_back(ticks_on_timer(node));
  }
  return timeouts;
}

TEST(timeouts_cover_whichever_range_the_options_give_5_2) {
  for (const TickRange range :
       {TickRange{15, 30}, {100, 140}, {7, 8}, {9, 9}}) {
    const int size = range.max - range.min + 1;
    const std::string what = "The range is " + std::to_string(range.min) +
                             " to " + std::to_string(range.max) +
                             " ticks, but ";

    const std::vector<int> timeouts = timeouts_in(range, 40 * size);

    const std::set<int> seen(timeouts.begin(), timeouts.end());
    for (const int ticks : seen) {
      CPPUNIT_ASSERT_MESSAGE(
          what + "a timeout is " + std::to_string(ticks) + ".",
          range.min <= ticks && ticks <= range.max);
    }
    for (int ticks = range.min; ticks <= range.max; ++ticks) {
      CPPUNIT_ASSERT_MESSAGE(
          what + "no timeout is " + std::to_string(ticks) + ".",
          seen.contains(ticks));
    }
  }
}

}  // namespace raft::election_cases_test
