// The runs of hunt 7: what happens to a cluster, as a seed says.
//
// Its nodes are those of Figure 2. In one step a node handles one event and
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

// Any name in raft::hunt itself may be a learner's.
namespace raft::hunt::random_run {

// A step that is not possible does nothing, so any steps can be left out.
struct Step {
  enum class Kind {
    kTimeOut,
    kHeartbeat,
    kPropose,
    kRestart,
    kRequest,  // of `node` arrives at `other`
    kResponse,  // the same
    kCall,  // a request, and the response to it
  };
  Kind kind = Kind::kTimeOut;
  NodeId node = kNoNode;
  NodeId other = kNoNode;
  std::size_t skipped = 0;  // 0 is the latest such message, 1 the one before
  std::size_t entries_cut = 0;  // off the end of an AppendEntries
};

class Run {
 public:
  struct Watchers {
    // Sees each new state of a node, and after such a step all other nodes.
    std::function<void(const NodeState&)> check = {};
    // Gets a line about each event and each new state. It may be empty.
    std::function<void(const std::string&)> tell = {};
  };

  // The nodes are new: in term 0, with empty logs.
  Run(NodeId size, Watchers watchers);

  void take(const Step& step);

  NodeId size() const { return nodes_.size(); }
  const NodeState& state(NodeId id) const { return states_.at(id); }

 private:
  void act(const Step& step);
  void deliver(const Step& step);
  void look_at(NodeId id);
  void tell(NodeId id, const char* event) const;

  Nodes nodes_;
  const Watchers watchers_;
  std::map<NodeId, NodeState> states_;
  NodeId changed_ = kNoNode;  // the last node that this step has changed
};

inline constexpr std::size_t kStepsMax = 150;

// The number of nodes in the run of this seed.
NodeId size_of(std::uint64_t seed);

// Draws kStepsMax steps. REQUIRES: `take` takes each of them in `run`.
void draw_steps(std::uint64_t seed,
                const Run& run,
                const std::function<void(const Step&)>& take);

}  // namespace raft::hunt::random_run
