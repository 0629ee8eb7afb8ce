// The situations in which a message can find a node, for tests that try a rule
// in each of them. The node is node 1 of three, in term 4, and its log has the
// terms 1 3. A leader also has its no-op.
#pragma once

#include <string>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/voter.h"

namespace raft {

struct Situation {
  std::string name = {};  // begins a sentence
  Role role = Role::kFollower;
  NodeId voted_for = kNoNode;
  NodeId leader = kNoNode;
  bool is_writing = false;  // it is storing a vote or, as a leader, an entry
  int silent_ticks = 0;  // for which a leader has had no response
};

inline std::vector<Situation> situations() {
  constexpr Role kFollower = Role::kFollower;
  std::vector<Situation> all = {
      {"A follower that has not voted"},
      {"A follower that has voted for node 2", kFollower, 2},
      {"A follower that is storing its vote for node 2",
       kFollower,
       2,
       kNoNode,
       true},
      {"A follower of node 3 that has not voted", kFollower, kNoNode, 3},
      {"A follower of node 3 that has voted for node 2", kFollower, 2, 3},
      {"A follower of node 3 that has voted for node 3", kFollower, 3, 3},
      {"A former candidate that has restarted", kFollower, kSelf},
      {"A former candidate that follows node 3", kFollower, kSelf, 3},
      {"A candidate", Role::kCandidate, kSelf},
      {"A leader", Role::kLeader, kSelf, kSelf},
      {"A leader that is storing an entry", Role::kLeader, kSelf, kSelf, true}};
  // With CheckQuorum, such a leader has stepped down.
  if (!RAFT_HAS_CHECK_QUORUM) {
    all.push_back({"A leader that was cut off", Role::kLeader, kSelf, kSelf});
    all.back().silent_ticks = 3 * kElectionTicksMax;
  }
  return all;
}

// The first step of node_in(): a follower has not heard from its leader yet.
inline RaftNode node_with_vote_of(const Situation& situation) {
  if (situation.role != Role::kFollower) return in_role(situation.role);
  if (situation.is_writing) {
    RaftNode node = node_of({.term = kTerm - 1, .log = log_of({1, 3})});
    receive(node, situation.voted_for, request_of(situation.voted_for, kTerm));
    return node;
  }
  const bool has_lost =
      situation.voted_for == kSelf && situation.leader != kNoNode;
  return has_lost ? candidate() : follower({1, 3}, situation.voted_for);
}

// Returns a node in this situation. Its timer expires with the next tick, so
// that a reset is visible.
inline RaftNode node_in(const Situation& situation) {
  RaftNode node = node_with_vote_of(situation);
  const NodeId leader = situation.leader;
  if (situation.role == Role::kLeader) {
    for (int i = 0; i < situation.silent_ticks; ++i) node.tick();
    if (situation.is_writing) node.propose("x");
  } else if (leader != kNoNode) {
    receive(node, leader, AppendEntries{.term = kTerm, .leader_id = leader});
  }
  BOUNDED_WHILE (node.idle_ticks() > 0) node.tick();
  node.take_output();
  return node;
}

// Lets the disk finish, and returns in how many ticks the node's timer expires.
inline int ticks_on_timer(RaftNode& node) {
  BOUNDED_WHILE (node.is_writing()) next_output(node);
  return node.idle_ticks() + 1;
}

// The part of a node's state that elections change.
struct ElectionState {
  Role role = Role::kFollower;
  Term term = kTerm;
  NodeId voted_for = kNoNode;
  NodeId leader = kNoNode;

  // "follower in term 4, voted for node 2, led by nobody"
  std::string text() const {
    const auto name_of = [](NodeId id) {
      return id == kNoNode ? "nobody" : "node " + std::to_string(id);
    };
    std::string role_name = "candidate";
    if (role == Role::kFollower) role_name = "follower";
    if (role == Role::kLeader) role_name = "leader";
    return role_name + " in term " + std::to_string(term) + ", voted for " +
           name_of(voted_for) + ", led by " + name_of(leader);
  }
};

inline ElectionState election_state(const RaftNode& node) {
  return {node.role(), node.current_term(), node.voted_for(), node.leader()};
}

struct NamedMessage {
  std::string name = {};
  Message message = {};
};

// Each kind of response, as a yes and as a no.
inline std::vector<NamedMessage> responses_of(Term term) {
  return {{"a granted vote", RequestVoteResult{term, true}},
          {"a refused vote", RequestVoteResult{term, false}},
          {"a successful AppendEntriesResult", AppendEntriesResult{term, true}},
          {"a failed AppendEntriesResult", AppendEntriesResult{term, false}},
          {"a successful ReadIndexResult", ReadIndexResult{term, 5, true}},
          {"a failed ReadIndexResult", ReadIndexResult{term, 5, false}}};
}

}  // namespace raft
