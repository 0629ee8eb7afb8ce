// Finds a local cluster's members in its logs: the options may be outdated.
#pragma once

#include "common/server/server_options.h"
#include "raft/configuration.h"

namespace raft {

// Logs one line if the options name other members than `latest`. The options
// matter only when a cluster is created; after that, its log names the members.
void log_other_members(const ServerOptions& options,
                       const Configuration& latest);

// Replaces the nodes in `options` with the members that a local cluster's logs
// name, and that have data in --data-dir. REQUIRES: none of the nodes runs.
void use_stored_members(ServerOptions& options);

}  // namespace raft
