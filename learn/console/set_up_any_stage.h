// The set-up of a program that serves several stages, as the launcher does.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Runs the same steps of common/server/set_up.h as the main() of
// `options.stage`, but none that the stage itself defines.
void set_up_any_stage(ServerOptions& options);

}  // namespace raft
