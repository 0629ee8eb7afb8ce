// Chooses the servers for a command that lasts long, or that administers the
// cluster. People run such commands exactly when a node is sick, so it is worth
// a round trip to find out first what is at each address.
//
// Any thread may call.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/api/node_status.h"
#include "common/result.h"

namespace raft {

// Each address is in one of the two lists, which keep the given order.
struct ServerChoice {
  // The servers that know the latest leader, and are ready if any of them is.
  // During an election, they are those that have responded, or else all.
  std::vector<std::string> preferred = {};
  std::vector<std::string> last_resort = {};
  // The preferred server that leads; empty if none does.
  std::string leader = {};
};

// Asks all `addresses` (HOST:PORT each) for their status at once, and chooses
// among them. A silent one costs a quarter of the command's `timeout_ms`, and a
// second at most. A single address leaves no choice, so it is not asked. Fails
// if the addresses belong to two clusters; the error names both.
// REQUIRES: `addresses` is not empty.
Result<ServerChoice> choose_servers(const std::vector<std::string>& addresses,
                                    std::int64_t timeout_ms);

// The same choice, among nodes that have been asked already.
Result<ServerChoice> choose_among(const std::vector<NodeStatus>& nodes);

// Returns the status of the leader that `node` knows, which may be `node`
// itself. Returns nothing if that leader is silent, as choose_servers() judges
// it.
std::optional<NodeStatus> leader_of(const NodeStatus& node,
                                    std::int64_t timeout_ms);

// True if the cluster at `addresses` goes on without `server`: that server is
// silent or not ready, whereas another one is ready, and has a leader
// elsewhere. Takes at most half of `timeout_ms`.
bool is_left_behind(const std::string& server,
                    const std::vector<std::string>& addresses,
                    std::int64_t timeout_ms);

}  // namespace raft
