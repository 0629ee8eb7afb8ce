// The client's command `watch`, which follows a key or a prefix by long
// polling.
#pragma once

#include <functional>

#include "common/cli/client_options.h"
#include "common/client/client.h"

namespace raft {

// Passes the watched value or list to `show`, at the start and after each
// change. It outlasts any outage, and reports a long one on stderr. Returns
// only if the read is invalid or forbidden, or if the servers are the wrong
// ones, such as those of two clusters.
Reply watch(const ClientOptions& options,
            const std::function<void(const Reply&)>& show);

// Runs watch(), prints each value, and returns an exit status.
int run_watch(const ClientOptions& options);

}  // namespace raft
