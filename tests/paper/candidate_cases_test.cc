// The rules for candidates and new leaders (§5.2, §8), each tried in all small
// cases: with every size of cluster, every kind of log, and every response that
// must not count as a vote.
#include <algorithm>
#include <string>
#include <vector>

#include "tests/paper/new_leaders.h"
#include "tests/paper/situations.h"
#include "tests/support/test.h"

namespace raft::candidate_cases_test {

std::string text_of(const RequestVote& args) {
  return "term " + std::to_string(args.term) + ", candidate " +
         std::to_string(args.candidate_id) + ", last entry " +
         std::to_string(args.last_log_index) + " of term " +
         std::to_string(args.last_log_term);
}

// Lets the node time out twice. `spec` has its id and the size of its cluster,
// and `who` describes it.
void check_elections(RaftNode node,
                     const NodeSpec& spec,
                     const std::string& who) {
  std::vector<NodeId> others;
  for (NodeId id = 1; id <= spec.nodes; ++id) {
    if (id != spec.id) others.push_back(id);
  }
  RequestVote request{.term = node.current_term(),
                      .candidate_id = spec.id,
                      .last_log_index = node.log().last_index(),
                      .last_log_term = node.log().last_term()};
  for (const char* election : {" starts an election.", " tries again."}) {
    next_output(node);
    tick_to_candidacy(node);

    ++request.term;
    const ElectionState expected{Role::kCandidate, request.term, spec.id};
    const std::string what = who + election;
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        what, expected.text(), election_state(node).text());
    std::vector<NodeId> asked;
    for (const Envelope& envelope : messages_of(next_output(node))) {
      asked.push_back(envelope.to);
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          what + " A request is wrong.",
          text_of(request),
          text_of(std::get<RequestVote>(envelope.message)));
    }
    std::sort(asked.begin(), asked.end());
    CPPUNIT_ASSERT_EQUAL_MESSAGE(what + " It asks the wrong nodes.",
                                 in_brackets(others),
                                 in_brackets(asked));
  }
}

TEST(every_election_begins_alike_5_2) {
  for (const Situation& situation : situations()) {
    if (situation.role == Role::kLeader) continue;
    check_elections(node_in(situation), {}, situation.name);
  }
  for (const Inheritance& inheritance : inheritances()) {
    check_elections(
        follower_with(inheritance, 3), {}, "A node with " + inheritance.text());
  }
  for (NodeId nodes = 2; nodes <= 7; ++nodes) {
    for (NodeId id = 1; id <= nodes; ++id) {
      const NodeSpec spec{.id = id, .nodes = nodes, .term = 0};
      check_elections(
          node_of(spec),
          spec,
          "Node " + std::to_string(id) + " of " + std::to_string(nodes));
    }
  }
}

// Of five nodes, node 2 votes for node 1 in term 4, and perhaps node 3 too, so
// that node 1 wins. Node 1 steps down for term 5, and stands again in term 6.
TEST(votes_from_before_a_step_down_do_not_count_5_2) {
  for (const bool has_won : {false, true}) {
    RaftNode node = candidate(5);
    grant(node, 2);
    if (has_won) grant(node, 3);
    next_output(node);  // A winner sends its no-op, and begins to store it.
    next_output(node);  // That write ends.
    receive(node, 5, RequestVoteResult{.term = kTerm + 1});

    tick_to_candidacy(node);
    CPPUNIT_ASSERT_EQUAL_MESSAGE("The candidate does not ask all four others.",
                                 std::size_t{4},
                                 messages_of(next_output(node)).size());
    grant(node, 4);
    next_output(node);

    CPPUNIT_ASSERT_MESSAGE("In term 6, node 1 leads with two of five votes.",
                           node.role() == Role::kCandidate);
  }
}

// Responses that neither give a vote to a candidate of term 4, nor take one
// away. Even its voters may send a refusal, in response to an older request.
struct Noise {
  std::string name = {};
  RequestVoteResult result = {};
  NodeId first_sender = 2;
};

// The other nodes vote one by one, and `noise` arrives around each vote. The
// candidate's disk finishes when it has `votes_when_durable`, its own included.
void check_count(NodeId nodes, const Noise& noise, NodeId votes_when_durable) {
  RaftNode node = node_of({.nodes = nodes, .term = kTerm - 1});
  tick_to_candidacy(node);
  node.take_output();
  for (NodeId votes = 1; votes <= nodes; ++votes) {
    const NodeId voter = votes;
    if (voter != kSelf) grant(node, voter);
    for (NodeId sender = 0; sender < nodes - 1; ++sender) {
      receive(node, noise.first_sender + sender, noise.result);
    }
    if (votes == votes_when_durable) node.written();

    const bool is_durable = votes >= votes_when_durable;
    ElectionState expected{Role::kCandidate, kTerm, kSelf};
    if (is_durable && 2 * votes > nodes) {
      expected = {Role::kLeader, kTerm, kSelf, kSelf};
    }
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "The candidate has " + std::to_string(votes) + " of " +
            std::to_string(nodes) + " votes, and its own is " +
            (is_durable ? "" : "not yet ") + "on the disk. It also got " +
            noise.name + ".",
        expected.text(),
        election_state(node).text());
  }
}

TEST(a_candidate_leads_exactly_with_a_majority_and_a_durable_vote_5_2) {
  const std::vector<Noise> noises = {
      {"refusals of term 3", {kTerm - 1, false}},
      {"refusals of term 4", {kTerm, false}},
      {"votes of term 3", {kTerm - 1, true}},
      {"votes of term 1", {1, true}},
      {"votes of nodes that are no members", {kTerm, true}, 9}};
  for (const Noise& noise : noises) {
    for (NodeId nodes = 2; nodes <= 5; ++nodes) {
      for (NodeId votes = 1; votes <= nodes; ++votes) {
        check_count(nodes, noise, votes);
      }
    }
  }
}

void check_new_leader(const Inheritance& inheritance, NodeId nodes) {
  std::vector<Entry> entries =
      entries_in(follower_with(inheritance, nodes).log());
  const Index no_op = entries.size() + 1;
  entries.push_back({.term = kTerm, .index = no_op, .type = EntryType::kNoOp});
  const std::string what = "In a cluster of " + std::to_string(nodes) +
                           ", the winner had " + inheritance.text() + ". ";

  RaftNode leader = new_leader_with(inheritance, nodes);

  CPPUNIT_ASSERT_EQUAL_MESSAGE(what + "Now its log has the wrong terms.",
                               terms_in(entries),
                               terms_in(leader.log()));
  CPPUNIT_ASSERT_MESSAGE(what + "Now an entry has the wrong type or command.",
                         entries == entries_in(leader.log()));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(what + "Its commit index has changed.",
                               inheritance.commit_index,
                               leader.commit_index());
  for (NodeId peer = 2; peer <= nodes; ++peer) {
    const std::string whose = what + "Node " + std::to_string(peer) + "'s ";
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        whose + "match_index is wrong.", Index{0}, leader.match_index(peer));
    const Index next = leader.next_index(peer);
    CPPUNIT_ASSERT_MESSAGE(
        whose + "next_index is " + std::to_string(next) + ".",
        next == no_op || next == no_op + 1);
  }
  CPPUNIT_ASSERT_MESSAGE(what + "Its timer does not count to a heartbeat.",
                         ticks_on_timer(leader) <= kHeartbeatTicks);
}

TEST(every_term_opens_alike_whatever_the_leader_inherits_8) {
  for (const NodeId nodes : {3u, 5u, 2u, 1u}) {
    for (const Inheritance& inheritance : inheritances()) {
      // A node on its own has no leader that could tell it a commit index.
      if (nodes == 1 && inheritance.commit_index > 0) continue;
      check_new_leader(inheritance, nodes);
    }
  }
  check_new_leader({.terms = std::vector<Term>(20, 3)}, 7);
}

}  // namespace raft::candidate_cases_test
