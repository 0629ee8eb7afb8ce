// Prints the result of a client's command.
#pragma once

#include "common/api/reply.h"
#include "common/cli/client_options.h"

namespace raft {

// Prints values and answers on stdout, everything else on stderr. Returns the
// exit status that stands for the reply's outcome.
//
// A list and a watch quote each text that could be mistaken. Any other result
// is exact, unless it would control the terminal that shows it.
int show(const Reply& reply, const ClientOptions& options);

}  // namespace raft
