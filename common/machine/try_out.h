// Finds out which protocol a user's program has. The program says so itself, so
// the same command line starts a program of either protocol.
#pragma once

#include "common/machine/process.h"
#include "common/machine/program.h"
#include "common/result.h"
#include "common/server/server_options.h"

namespace raft {

// Starts options.state_machine once, and waits until it reads. Fails if it ends
// before, or has no answer to its --dump-query. `supervision` outlives the
// result.
Result<ProgramKind> try_out(const ServerOptions& options,
                            Supervision& supervision);

}  // namespace raft
