// Checks and carries out the playground's commands on a simulated cluster.
//
// A command that only injects a fault (kill, cut, hang, delay) takes no
// simulated time, so several of them happen at the same moment. After each
// other command except "wait", one second passes. That is enough for the
// cluster to settle, unless its network is slow.
#pragma once

#include <optional>
#include <string>

#if RAFT_HAS_LOG
#include "learn/playground/cluster.h"
#else
#include "learn/playground/naive_cluster.h"
#endif

namespace raft::playground {

// Returns why the action is impossible now, or std::nullopt if it is possible.
// `view` is the nodes' state after the previous command.
std::optional<Mistake> mistake_in(const Action& action,
                                  const Cluster& cluster,
                                  const ClusterView& view);

// Performs the action. `command` is its text. REQUIRES: mistake_in() finds no
// mistake, and the action is not "show", "undo", "help" or "judge".
void carry_out(const Action& action,
               const std::string& command,
               Cluster& cluster,
               const ClusterView& view);

}  // namespace raft::playground
