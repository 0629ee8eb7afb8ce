// Prints the result of a client's command.
#pragma once

#include "common/api/reply.h"
#include "common/cli/client_options.h"

namespace raft {

// Prints values and answers on stdout, everything else on stderr. Returns the
// exit status that stands for the reply's outcome.
int show(const Reply& reply, const ClientOptions& options);

}  // namespace raft
