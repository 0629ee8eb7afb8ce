// The set-up of a server that takes snapshots: see set_up.h.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Adapts the default limits of the data and the log to this machine's memory
// and disk.
void set_up_snapshots(ServerOptions& options);

}  // namespace raft
