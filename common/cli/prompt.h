// The interactive prompt of a client: a line editor with history and completion
// (libedit) on a terminal, plain lines otherwise.
#pragma once

#include <functional>
#include <string>

#include "common/cli/client_options.h"

namespace raft {

// Reads commands until the end of stdin or "exit": see command_reader.h. Calls
// `run` for each valid command of `stage`, with a copy of `options` that has
// the command in it. `run` returns the command's exit status. Prints an error
// for an invalid command.
//
// Unless stdin is a terminal, the first command that is invalid or fails ends
// the run, and its status is returned. A get of an absent key is no failure.
// Otherwise returns 0.
//
// On a terminal, ~/.raft_client_history keeps the commands.
int run_prompt(const std::string& stage,
               const ClientOptions& options,
               const std::function<int(const ClientOptions&)>& run);

}  // namespace raft
