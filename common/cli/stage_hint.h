// All stages share their ports, so a client may meet another stage's servers.
#pragma once

#include "common/api/reply.h"
#include "common/cli/client_options.h"

namespace raft {

// Returns `reply`. If no server has answered it, and one of them speaks JSON
// lines instead of HTTP, the message also says that. This is for a client
// library that reports only its last attempt, which may have met a closed port.
Reply with_stage_hint(Reply reply, const ClientOptions& options);

}  // namespace raft
