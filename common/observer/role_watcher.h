// The DecisionRecorder's watcher for a node's role: it finds that the node
// campaigns, wins an election, or steps down (Fig. 4). Not thread-safe.
#pragma once

#include <vector>

#include "common/decisions/decision.h"
#include "common/observer/observed_node.h"

namespace raft {

class RoleWatcher {
 public:
  void before(const ObservedNode& node, const NodeInput& input);
  void after(const ObservedNode& node, Decisions& decisions);

 private:
  // The inputs that can explain a new role.
  enum class Cause { kOther, kTimer, kVoteResult, kTimeoutNow };

  static Cause cause_in(const NodeInput& input);
  void note_active_nodes(const ObservedNode& leader);
  decision::Campaigns::Reason why_it_campaigns() const;
  decision::StepsDown::Reason why_it_steps_down(const ObservedNode& node) const;

  // The node before the input.
  Role role_ = Role::kFollower;
  Term term_ = 0;
  NodeId leader_ = kNoNode;
  bool awaits_pre_votes_ = false;
  // On a leader: itself, and the nodes that have responded within an election
  // timeout.
  std::vector<NodeId> active_nodes_;

  // The input.
  Cause cause_ = Cause::kOther;
  NodeId sender_ = kNoNode;
};

}  // namespace raft
