// Finds a local cluster's members in its logs: the options may be outdated.
#pragma once

#include "common/server/server_options.h"
#include "raft/configuration.h"

namespace raft {

// Logs one line if the options name other members than `latest`. The options
// count only when a cluster is founded. From then on its log names the members.
void log_other_members(const ServerOptions& options,
                       const Configuration& latest);

// A local cluster that was started before has the members that its logs name:
// those that have a log there, also if they were added later. Puts them into
// `options`. REQUIRES: none of the nodes runs.
void use_stored_members(ServerOptions& options);

}  // namespace raft
