// Prepares a server's process for a machine that runs out of memory or threads,
// or whose disk has become read-only. No lesson needs this file.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Limits the memory that clients may use. Makes the process exit with a
// one-line explanation: now if its disk is read-only, and later if it runs out
// of memory or threads. REQUIRES: there is no other thread yet.
void prepare_for_scarce_resources(const ServerOptions& options);

}  // namespace raft
