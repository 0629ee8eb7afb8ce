// The DecisionRecorder's watcher for a node's role: it finds that the node
// campaigns, wins an election, or steps down (Fig. 4). Not thread-safe.
#pragma once

#include <cstdint>
#include <vector>

#include "common/decisions/decision.h"
#include "common/observer/leader_silence.h"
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
  void find_step_down(const ObservedNode& node, Decisions& decisions) const;
  void find_campaign(const ObservedNode& node, Decisions& decisions);
  bool has_campaign_timed_out(const ObservedNode& node) const;
  decision::Campaigns::Reason why_it_campaigns(const ObservedNode& node) const;
  decision::StepsDown::Reason why_it_steps_down(const ObservedNode& node) const;

  // The watcher's own counts. A reason is given only if these confirm it.
  LeaderSilence silence_;
  std::int64_t ticks_since_campaign_ = 0;
  std::vector<NodeId> pre_voters_;  // with the node; empty unless it has asked

  // The node before the input.
  Role old_role_ = Role::kFollower;
  Term old_term_ = 0;
  NodeId old_vote_ = kNoNode;
  NodeId old_leader_ = kNoNode;
  // On a leader: itself, and the nodes that have responded within an election
  // timeout.
  std::vector<NodeId> active_nodes_;

  // The input.
  Cause cause_ = Cause::kOther;
  NodeId sender_ = kNoNode;
};

}  // namespace raft
