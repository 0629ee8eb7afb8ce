// A server without --id is a whole local cluster: it becomes the launcher,
// which starts a process for each node.
//
// launch() has two definitions. A stage's :server has the launcher built in,
// and gets that of learn/console/launch_here.cc. The package's server has only
// what a node needs, and gets that of launch.cc, which starts the launcher as a
// program of its own.
#pragma once

#include <filesystem>

#include "common/server/server_options.h"

namespace raft {

// Returns the path of this program's executable.
std::filesystem::path this_program();

// Turns this process into the launcher, and runs until the cluster has ended.
// Returns the exit status. REQUIRES: `options` were parsed from `argv`.
int launch(const ServerOptions& options, int argc, char** argv);

}  // namespace raft
