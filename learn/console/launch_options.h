// Derives the options of the launcher, which starts a local cluster, from the
// arguments of the server that has executed it: see common/server/launch.h.
#pragma once

#include "common/server/server_options.h"
#include "learn/console/local_cluster.h"

namespace raft {

// Returns the server's options. launch() passes a JSON object with the stage as
// the first argument; this function removes it from `argc` and `argv`.
ServerOptions launched_options(int& argc, char**& argv);

// Describes the cluster of `options`, in which each node runs argv[0].
LocalCluster local_cluster(const ServerOptions& options, int argc, char** argv);

}  // namespace raft
