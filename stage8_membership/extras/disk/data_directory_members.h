// Finds the members of a cluster on one machine in its nodes' Raft logs.
#pragma once

#include "common/server/server_options.h"
#include "raft/configuration.h"

namespace raft {

// Prints a line if the options name other members than `latest`, the log's. The
// options matter only when a cluster is created, so they may be outdated.
void log_other_members(const ServerOptions& options,
                       const Configuration& latest);

// Replaces the nodes in `options` with the members that a local cluster's logs
// name, and that have data in --data-dir. REQUIRES: none of the nodes runs.
void use_stored_members(ServerOptions& options);

}  // namespace raft
