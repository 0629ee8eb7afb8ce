// The client's command `watch`, which follows a key or a prefix by long
// polling.
#pragma once

#include <functional>

#include "common/cli/client_options.h"
#include "common/client/client.h"

namespace raft {

// Passes the watched value or list to `show`, at the start and after each
// change. Returns only when a read fails, as when no server responds any more.
Reply watch(const ClientOptions& options,
            const std::function<void(const Reply&)>& show);

// Runs watch(), prints each value, and returns an exit status.
int run_watch(const ClientOptions& options);

}  // namespace raft
