// What each command does to a cluster.
//
// A command that only breaks something (kill, cut, hang, delay) takes no time,
// so several of them happen at the same moment. After each other one, a second
// passes, in which the cluster comes to rest unless its network is slow.
#pragma once

#include <optional>
#include <string>

#if RAFT_HAS_LOG
#include "learn/playground/cluster.h"
#else
#include "learn/playground/naive_cluster.h"
#endif

namespace raft::playground {

// Why the action can't be done now. `view` is from the cluster's last report.
std::optional<Mistake> mistake_in(const Action& action,
                                  const Cluster& cluster,
                                  const ClusterView& view);

// REQUIRES: the action has no mistake, and is no "show", "undo", "help" or
// "judge".
void carry_out(const Action& action,
               const std::string& command,
               Cluster& cluster,
               const ClusterView& view);

}  // namespace raft::playground
