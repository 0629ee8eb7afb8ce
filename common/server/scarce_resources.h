// Prepares a server's process for a machine that runs out of memory or threads,
// or whose disk has become read-only. No lesson needs this file.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Limits the memory that clients may use, and makes the process explain such an
// end in one clear line. REQUIRES: there is no other thread yet.
void prepare_for_scarce_resources(const ServerOptions& options);

}  // namespace raft
