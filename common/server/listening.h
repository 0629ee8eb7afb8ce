// Decides where a server listens: at the addresses of its node, or where
// --listen says. It listens beyond loopback only with mutual TLS, or with
// --insecure.
#pragma once

#include <optional>
#include <string>

#include "common/cluster/cluster.h"
#include "common/node_id.h"
#include "common/result.h"
#include "common/server/server_options.h"

namespace raft {

// Chooses the addresses that this process's servers bind to. `listen` is the
// value of --listen: "HOST" or "HOST:PORT" for clients, optionally followed by
// a comma and the same for the other nodes. Without an `id`, the process starts
// all nodes, so no port is allowed. Fails for any other value.
//
// Without `listen`, a node listens at the addresses in `cluster`. If its own
// name resolves to a loopback address, as in Debian's /etc/hosts, and other
// nodes are elsewhere, it listens on all addresses, and logs why.
Result<void> choose_listening(const std::optional<std::string>& listen,
                              const Cluster& cluster,
                              std::optional<NodeId> id);

// Calls choose_listening() with a server's options, and exits if that fails.
// If the options don't allow listening beyond loopback, also exits if a chosen
// address is there, and before any later socket is bound there. set_up.h says
// when to call it.
void set_up_listening(const ServerOptions& options);

// Ends the process with one clear line if another process listens on an address
// of this node. Call it before the first write to the disk, so that a node
// started twice changes nothing. REQUIRES: there is an id.
void check_addresses(const ServerOptions& options);

// True if both addresses resolve to the same endpoint, as when a host name has
// only replaced an IP address. Waits up to a second for the name server.
bool are_one_endpoint(const std::string& one, const std::string& other);

}  // namespace raft
