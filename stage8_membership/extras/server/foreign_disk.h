// Detects a machine that has been given another node's disk. Its own node would
// start without data. If that happens on all machines, their cluster is empty,
// and says that no key exists.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Exits if the node that `options` name has no data, but the disk has the data
// of a node that belongs to another machine. A node that joins is not checked.
void check_disk(const ServerOptions& options);

}  // namespace raft
