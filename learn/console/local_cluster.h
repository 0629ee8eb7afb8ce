// A whole cluster on this machine, with one process per node. A server runs
// this when it is started without --id.
//
// Prints on stdout a table of the nodes, and a client command to try. Copies
// the log output of the nodes to stderr, with the node's id before each line.
// Reports a node that dies, with the command that restarts it, and lets the
// others run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "learn/console/console_options.h"

namespace raft {

struct LocalCluster {
  Cluster cluster = {};
  // A node's command line is `command --id N`.
  std::vector<std::string> command = {};
  // Then it goes on with --join and the node's addresses: `command` may name
  // other nodes.
  bool nodes_get_join = false;
  // The nodes' addresses are those in data_dir: no option changes them.
  bool has_stored_addresses = false;
  bool has_fixed_leader = true;  // then the table shows the leader
  std::string client_command = {};  // to try, once the nodes answer
  // What a user types in place of command[0], to start a node by hand.
  std::string typed_program = {};
  std::string data_dir = {};  // node N uses data_dir/node-N; empty: none
  // If not empty, the launcher creates a new data_dir. The name ends with
  // XXXXXX, which is replaced. The directory goes with the cluster, unless a
  // client has written to it, a node has crashed, a node still uses it, or a
  // printed restart command needs it. Then the launcher says how to resume the
  // cluster, and how to remove the directory.
  std::string temporary_data_dir = {};
  // With it, the launcher also serves a page that shows the cluster and breaks
  // it. Nodes can be started again there, so the cluster ends by a signal only.
  std::optional<ConsoleOptions> console = {};
};

// Runs the cluster. Returns 0 when a signal has ended it in order (signals.h),
// and 1 when its nodes have died. If an address is in use, it starts no node
// and ends the process with one clear line. REQUIRES: prepare_stop_signal() was
// called, and there is no other thread.
int run_local_cluster(const LocalCluster& local);

}  // namespace raft
