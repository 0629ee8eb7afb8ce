// Messages about a node that has outlived its cluster. By default, a local
// cluster loses its data when it stops, but a node that has joined it keeps its
// own. If both start again, there are two clusters. Any thread may call.
#pragma once

#include <string>

#include "common/server/server_options.h"
#include "guard/guarded_node.h"

namespace raft {

// Tells the user of --join that the node has joined a cluster before. `stored`
// is its configuration at the start. Returns "" for any other node.
std::string rejoin_notice_for(const ServerOptions& options,
                              const Configuration& stored);

// Returns the objection's reason. If this node has a launcher's temporary
// directory, and the sender belongs to another cluster, the advice is how to
// start over. `latest` is this node's configuration.
std::string explain(const Objection& objection,
                    const ServerOptions& options,
                    const Configuration& latest);

}  // namespace raft
