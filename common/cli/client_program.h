// The client program of the stages that use the Client of common/client. It
// runs one command and exits, or offers an interactive prompt.
#pragma once

#include <functional>
#include <string>

#include "common/cli/client_options.h"
#include "common/client/client.h"

namespace raft {

// Runs the command in the options, with an existing Client.
using ClientCommand = std::function<Reply(Client&, const ClientOptions&)>;

// The body of a client's main(). Returns the exit status. A stage with
// backups passes its own command `snapshot`, because only the stage can read
// their files.
int run_client(const std::string& stage,
               int argc,
               char** argv,
               const ClientCommand& snapshot = {});

}  // namespace raft
