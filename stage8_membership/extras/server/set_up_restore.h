// The set-up of a server that may restore a backup: see common/server/set_up.h.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Ends the process if the backup of --restore is compressed, or may not be
// read. Does nothing without that option.
void set_up_restore(const ServerOptions& options);

}  // namespace raft
