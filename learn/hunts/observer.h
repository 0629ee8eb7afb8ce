// Copies a node's state for a learner's test, and formats it for the output of
// a failed test.
//
// Every result that a test reads passes through observed(), so that the "lie"
// mode of trial.h can falsify it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "learn/hunts/hunt.h"
#include "learn/hunts/trial.h"
#include "raft/raft_node.h"

namespace raft::hunt {

// Returns a copy of the node's state. REQUIRES: the cluster has the nodes 1 to
// `size`.
NodeState state_of(NodeId id, const RaftNode& node, NodeId size);

// Returns the state as one line of text, such as "node 1  leader  term 2  voted
// for node 1  commit 1  log 1 2".
std::string describe(const NodeState& state);

// Each returns `truth`, except in the "lie" mode, where it may return a random
// value. `moment` and `query` are as for liar_for().
bool observed(bool truth, Moment moment, std::uint64_t query = 0);
NodeState observed(NodeState truth, Moment moment);
std::optional<Log> observed(const std::optional<Log>& truth,
                            Moment moment,
                            std::uint64_t query);

}  // namespace raft::hunt
