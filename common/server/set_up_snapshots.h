// The set-up of a server that takes snapshots: see set_up.h.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Adapts the default limits of the data and the log to this machine's memory
// and disk, and checks that the backup of --restore can be read.
void set_up_snapshots(ServerOptions& options);

// Whether the node has begun to keep data in its directory.
bool has_stored_data(const ServerOptions& options);

}  // namespace raft
