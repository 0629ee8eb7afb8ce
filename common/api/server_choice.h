// The round of requests with which a client starts: it finds out what is at
// each of its addresses, and whether they all belong to one cluster.
//
// Any thread may call.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/api/node_status.h"
#include "common/api/survey.h"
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

// How long the round waits for the other addresses, once a node has responded.
// One that the node lists as a member is no other cluster's, so it gets just
// the time by which healthy nodes differ. Any other address may be.
inline constexpr std::int64_t kMemberWaitMs = 25;
inline constexpr std::int64_t kStrangerWaitMs = 300;

// Waits for the responses to `survey` as long as that is worth it: see above. A
// slow line extends these times. If no node responds, it takes a quarter of
// the command's `timeout_ms`, and two seconds at most.
void wait_for_round(Survey& survey,
                    std::int64_t timeout_ms,
                    std::int64_t member_wait_ms = kMemberWaitMs);

// Chooses among the `nodes` of a round. Fails if they belong to two clusters;
// the error names both.
Result<ServerChoice> choose_among(const std::vector<NodeStatus>& nodes);

// True if the node is evidence of a cluster. One that waits to join is not, and
// neither is a failed first leader, whose log the next leader will replace.
bool is_in_a_cluster(const NodeStatus& node);

// True if the two nodes name a common member, or if one of them names none.
bool share_a_member(const NodeStatus& one, const NodeStatus& other);

// As are_together(). But if a node does not tell the origin of its log, the
// members decide, because all built-in clusters have the same id.
bool are_of_one_cluster(const NodeStatus& one, const NodeStatus& other);

// Returns a node that knows the latest leader, and is ready if any such node
// is. Null if no node knows a leader.
const NodeStatus* best_informed(const std::vector<NodeStatus>& nodes);

// Returns the status of the leader that `node` knows, which may be `node`
// itself. Returns nothing if that leader is silent for a quarter of
// `timeout_ms`, or for a second.
std::optional<NodeStatus> leader_of(const NodeStatus& node,
                                    std::int64_t timeout_ms);

}  // namespace raft
