// The options of every stage's server, the same in each.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/net/tls/tls_options.h"
#include "common/node_id.h"

namespace raft {

// The built-in cluster, unless options say otherwise.
inline constexpr std::uint64_t kNodesDefault = 5;
inline constexpr std::uint64_t kBasePortDefault = 7000;

// The election timeout is chosen from [min_ms, max_ms], anew each time.
struct TimeoutRange {
  std::int64_t min_ms = 150;
  std::int64_t max_ms = 300;
  bool operator==(const TimeoutRange&) const = default;
};

struct ServerOptions {
  std::string stage = {};  // "stage2_naive_repl"
  std::optional<NodeId> id = {};  // without one: a whole local cluster
  Cluster cluster = {};  // of --cluster, or built in
  std::string client_address = {};  // of this node, when there is an id
  // Without a log, the node waits until a leader adds it to its cluster. Its
  // addresses are in `cluster`, with those that it knows so far. Without an id,
  // this holds for each node of the local cluster.
  bool join = false;
  bool has_stored_addresses = false;  // `cluster` is that of data_dir
  std::string data_dir = {};  // node N uses data_dir/node-N; empty: none
  TimeoutRange election_timeout = {};
  std::int64_t heartbeat_ms = 50;
  std::int64_t request_timeout_ms = 5000;
  std::uint64_t snapshot_log_bytes = 64 * 1024 * 1024;
  bool is_usual_log_limit = false;  // nobody has chosen it
  std::uint64_t data_bytes_max = UINT64_MAX;  // then writes may not add to it
  bool is_usual_data_limit = false;  // nobody has chosen it
  std::string restore_file = {};  // a backup, to found a new cluster from it
  // That option is in the file of --config. So it outlives the first start, and
  // the next ones go on with the data.
  bool restore_stays = false;
  bool accepts_responses = false;  // of the program, in place of the backup's
  std::string trace_file = {};  // empty: no trace
  bool enable_faults = false;  // serve /v1/faults
  std::string state_machine = {};  // a program of one's own, see OwnMachine
  std::string dump_query = {};  // for that
  bool console = false;  // of a whole local cluster; one node ignores it

  // What holds for the whole process, see set_up.h.
  std::optional<std::string> log_level = {};
  std::optional<std::string> listen = {};  // without it, at its addresses
  bool is_insecure = false;  // beyond loopback, it needs no mutual TLS
  std::string allowed_hosts = {};  // with commas between them
  TlsOptions tls = {};
  std::string moved_from_file = {};  // empty: nobody has moved
};

// Parses the options of a server of `stage`. Ends the process with status 0
// after --help or --version, and with 1 and one clear line when they are
// invalid. To have them obeyed, see set_up.h.
ServerOptions parse_server_options(const std::string& stage,
                                   int argc,
                                   char** argv);

// The --data-dir of a node that has an --id, unless the options name one.
std::string default_data_dir(const std::string& stage);

// The --base-port of a built-in cluster. Nothing if `cluster` has addresses of
// its own.
std::optional<std::uint64_t> base_port_of(const Cluster& cluster);

// `arguments` of a server without those options, of which only flags have no
// value.
std::vector<std::string> without_options(
    const std::vector<std::string>& arguments,
    const std::vector<std::string>& names);

}  // namespace raft
