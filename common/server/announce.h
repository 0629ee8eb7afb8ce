// What a server says once it serves clients: where, and what to try there.
#pragma once

#include <string>

#include "common/server/server_options.h"

namespace raft {

// Prints the node's client address and a client command to try on stdout.
// Prints nothing in a service, and in a node of a local cluster, whose launcher
// does that. Tells systemd that the service has started.
//
// `rejoin_notice` is for a node with --join that has joined a cluster before.
// It is printed first, and the command to try then lists the members.
void announce(const ServerOptions& options,
              const std::string& rejoin_notice = "");

// A client command to try. From stage 4 on the client knows all servers;
// before, it asks `server`.
std::string client_command(const ServerOptions& options,
                           const std::string& server);

// Logs the program's version, unless a launcher has started this node.
void log_version(const ServerOptions& options);

// The command that runs a stage's program, up to its options:
// "bazel run //stage0_kv:client --".
std::string bazel_run(const std::string& stage, const std::string& program);

}  // namespace raft
