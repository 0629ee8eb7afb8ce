// The options of the console: its cluster, and how to start each node.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"

namespace raft {

struct ConsoleOptions {
  std::string stage = {};  // "stage6_election"
  Cluster cluster = {};  // the nodes' ids and addresses
  // A node's command line is `command`, the options below that its stage takes,
  // and --id N. `first_options` are added only at its first start.
  std::vector<std::string> command = {};
  std::vector<std::string> first_options = {};
  // Each node also gets its addresses and --join: it takes the members from its
  // log or from a leader, and not from `command`.
  bool nodes_get_join = false;
  // Empty unless the nodes have the built-in addresses, which derive from this
  // port. Without it, the page can't start nodes that are not in `cluster`.
  std::optional<std::uint64_t> base_port = {};
  std::string election_timeout_ms = {};  // MIN:MAX
  std::uint64_t snapshot_log_bytes = 0;  // the log size that causes a snapshot
  std::uint64_t heartbeat_ms = 50;
  std::string data_dir = {};  // for all nodes; empty if they have no data
  // Whether a new, empty cluster may take the place of this one.
  bool is_temporary = true;
  // Is called when that happens, with the new cluster's size: after the old
  // nodes have ended, and before their data is removed.
  std::function<void(std::uint64_t nodes)> on_renewal = [](std::uint64_t) {};
};

}  // namespace raft
