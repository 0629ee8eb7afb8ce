// The client program's command `snapshot`.
#pragma once

#include "common/cli/client_options.h"
#include "common/client/client.h"

namespace raft {

// Asks a server to take a snapshot. Saves it as a backup if `options` say so.
Reply run_snapshot_command(Client& client, const ClientOptions& options);

}  // namespace raft
