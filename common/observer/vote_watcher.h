// The DecisionRecorder's watcher for votes. A refusal or a pre-vote changes no
// state, so it reads the response that the node really sends. Not thread-safe.
#pragma once

#include <optional>

#include "common/decisions/decision.h"
#include "common/observer/leader_silence.h"
#include "common/observer/observed_node.h"

namespace raft {

class VoteWatcher {
 public:
  void before(const ObservedNode& node, const NodeInput& input);
  void after(const ObservedNode& node, Decisions& decisions);

 private:
  using Obstacle = decision::Votes::Obstacle;

  Obstacle why_raft_refuses(const ObservedNode& node) const;
  Obstacle obstacle_of_figure_2() const;

  LeaderSilence silence_;

  // Only while the input is a request for a vote or a pre-vote.
  std::optional<RequestVote> request_;
  decision::Votes vote_;
};

}  // namespace raft
