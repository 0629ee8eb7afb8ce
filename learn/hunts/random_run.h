// The random runs on which hunt 7 checks a learner's invariants. A run is a
// sequence of steps on a Raft cluster, and a seed determines the steps.
//
// The nodes behave as in Figure 2. In one step, a node handles one event and
// finishes its write, so a crash loses only volatile state. The network keeps
// every message: it may arrive at any later time, more than once, or never.
//
// Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "learn/hunts/nodes.h"

// This code has its own namespace, because a name in raft::hunt could clash
// with a learner's.
namespace raft::hunt::random_run {

// A step that is not possible does nothing, so any steps can be left out.
struct Step {
  enum class Kind {
    kTimeOut,
    kHeartbeat,
    kPropose,
    kRestart,
    kRequest,  // A request from `node` arrives at `other`.
    kResponse,  // A response from `node` arrives at `other`.
    kCall,  // As kRequest, and then the response arrives at `node`.
  };
  Kind kind = Kind::kTimeOut;
  NodeId node = kNoNode;
  NodeId other = kNoNode;
  std::size_t skipped = 0;  // 0 is the latest such message, 1 the one before
  // The number of entries to remove from the end of an AppendEntries.
  std::size_t entries_cut = 0;
};

class Run {
 public:
  struct Watchers {
    // Is called with each new state of a node. After a step that has changed a
    // node, it is also called with the states of all other nodes.
    std::function<void(const NodeState&)> check = {};
    // If set, it is called with a line of text for each event and each new
    // state.
    std::function<void(const std::string&)> trace = {};
  };

  // Starts `size` nodes in term 0, with empty logs.
  Run(NodeId size, Watchers watchers);

  void take(const Step& step);

  NodeId size() const { return nodes_.size(); }
  const NodeState& state(NodeId id) const { return states_.at(id); }

 private:
  void act(const Step& step);
  void deliver(const Step& step);
  // Reports the node's state to the watchers if it has changed.
  void report_if_changed(NodeId id);
  void trace(NodeId id, const char* event) const;

  Nodes nodes_;
  const Watchers watchers_;
  std::map<NodeId, NodeState> states_;
  NodeId changed_ = kNoNode;  // the last node that this step has changed
};

inline constexpr std::size_t kStepsMax = 150;

// Returns the number of nodes in the run of this seed.
NodeId size_of(std::uint64_t seed);

// Generates kStepsMax random steps, and calls `take` with each. REQUIRES:
// `take` performs the step on `run`, because the next step depends on its
// state.
void draw_steps(std::uint64_t seed,
                const Run& run,
                const std::function<void(const Step&)>& take);

}  // namespace raft::hunt::random_run
