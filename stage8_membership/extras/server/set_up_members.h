// The set-up of a server whose cluster can change its members: see
// common/server/set_up.h.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Checks that a new node's addresses mean the same on each machine, because
// nodes tell each other where the members are. Reads the file of --moved-from.
void set_up_members(const ServerOptions& options);

}  // namespace raft
