// Asks several nodes for their status (GET /v1/status), in parallel.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/json.h"
#include "common/net/http/http.h"
#include "common/node_id.h"
#include "common/result.h"

namespace raft {

struct NodeStatus {
  std::string address = {};  // at which it was asked
  std::string failure = {};  // why there is no answer; empty if there is one
  ErrorCause cause = ErrorCause::kOther;  // of that failure
  std::string cluster_id = {};
  std::string log_origin = {};  // empty without a log, and if it can't tell
  bool is_empty = false;  // its log has never had an entry
  std::pair<std::uint64_t, std::uint64_t> last_entry = {};  // term and index
  std::uint64_t keys = 0;
  NodeId id = kNoNode;
  std::string role = {};
  NodeId leader = kNoNode;  // whom it follows
  std::uint64_t term = 0;
  std::uint64_t commit_index = 0;
  std::uint64_t last_applied = 0;
  std::uint64_t snapshot_index = 0;
  std::optional<std::uint64_t> disk_free_bytes = {};
  std::string version = {};  // empty if it is too old to tell
  std::string stall = {};  // why writes wait; empty if they don't
  std::string program_problem = {};  // of the user's program; empty if none
  std::string doubt = {};  // why keys may be missing there; empty if none are
  std::vector<NodeAddress> members = {};
  std::string leader_address = {};  // for clients; empty if it knows no leader
  bool is_of_other_cluster = false;  // than the client's cluster file names
  bool is_ready = false;  // by /readyz, if that was asked
};

// Parses the status `json` of the node at `address`.
NodeStatus status_in(const JsonObject& json, const std::string& address);

// The same from a response. If it is no node's, the status has a failure.
NodeStatus status_in(const HttpResponse& response, const std::string& address);

// False for nodes of two clusters, even with the same cluster id, as when one
// has started over without its disk. Then the later log need not be better.
bool are_together(const NodeStatus& one, const NodeStatus& other);

// Returns the address of the node with the most up-to-date log, which has all
// acknowledged writes that survive (§5.4.1). Fails if only a person can decide
// whose data is wanted. With `is_named`, the user has chosen one node, so it is
// accepted even if it may lack keys.
// REQUIRES: all `nodes` have answered, at least one.
Result<std::string> latest_of(const std::vector<NodeStatus>& nodes,
                              bool is_named);

enum class Ask { kStatus, kReadiness, kStatusAndReadiness };

// The answers of `addresses` (HOST:PORT each), in their order. A dead one takes
// `timeout_ms`, at most two seconds, and holds up no other.
std::vector<NodeStatus> ask_nodes(const std::vector<std::string>& addresses,
                                  std::int64_t timeout_ms,
                                  Ask what = Ask::kStatus);

// True if the cluster whose backup ends at `last_index` still runs: one of the
// backup's `members` has a log that reaches so far, and a majority of the
// present members respond, with logs of the same origin. During a change of the
// members, both sets need such a majority (§6).
bool is_alive(const std::string& cluster_id,
              const std::vector<NodeAddress>& members,
              std::uint64_t last_index);

}  // namespace raft
