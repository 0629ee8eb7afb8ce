// Records one node's attempt to become the leader, so that the playground can
// describe it in sentences.
#pragma once

#include <map>
#include <set>
#include <string>

#include "learn/playground/english.h"
#include "learn/playground/traffic.h"
#include "raft/raft_message.h"

namespace raft::playground {

struct Election {
  // The events that no story has described yet. On a slow network, an election
  // goes on while the learner gives several commands.
  struct News {
    bool has_begun = false;
    // The leaders that have stepped down for this term, before it was won.
    std::set<NodeId> deposed = {};
    // The voters that have said yes, even if the candidate has not heard it.
    std::set<NodeId> granted = {};
    // Each voter that has refused, with its reason; "" if that is not known.
    std::map<NodeId, std::string> refused = {};
    bool is_won = false;
    // The turns in which the candidate has asked, those in which it has heard
    // of a vote, and those in which each other node has reacted.
    Turns asking = {};
    Turns counting = {};
    std::map<NodeId, Turns> reactions = {};
  };

  NodeId candidate = kNoNode;
  Term term = 0;
  // In a pre-vote, a node only asks whether it would get the votes. That counts
  // as won when the real election begins.
  bool is_pre_vote = false;
  // Whether the candidate has started a new term. Only a learner's faulty
  // function asks for real votes without doing so.
  bool starts_term = false;
  std::set<NodeId> asked = {};  // the nodes to which it has sent a request
  // The voters whose votes have reached the candidate, and the candidate
  // itself.
  std::set<NodeId> votes = {};
  News news = {};
};

// Returns the sentence for a leader that a later term has deposed.
std::string step_down_of(NodeId leader, Term later);

// Returns the sentences that describe the election's `news`.
Story story_of(const Election& election);

}  // namespace raft::playground
