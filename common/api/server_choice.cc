#include "common/api/server_choice.h"

#include <algorithm>
#include <utility>

#include "common/check.h"

namespace raft {
namespace {

constexpr std::int64_t kStatusMsMax = 1000;

// Asks the nodes how they are, for a command that has this timeout.
std::vector<NodeStatus> examine(const std::vector<std::string>& addresses,
                                std::int64_t timeout_ms) {
  return ask_nodes(addresses,
                   std::min(timeout_ms / 4, kStatusMsMax),
                   Ask::kStatusAndReadiness);
}

// True if the node has responded, and takes this client's requests.
bool is_usable(const NodeStatus& node) {
  return node.failure.empty() && !node.is_of_other_cluster;
}

// True if the node leads, or is a member that follows a leader.
bool knows_leader(const NodeStatus& node) {
  if (!is_usable(node)) return false;
  // A leader that removes itself still leads for a while (§6).
  if (node.role == "leader") return true;
  const bool is_member =
      std::ranges::count(node.members, node.id, &NodeAddress::id) > 0;
  return is_member && node.leader != kNoNode;
}

// True if the node is evidence of a cluster. One that waits to join is not, and
// neither is a failed first leader, whose log the next leader will replace.
bool is_in_a_cluster(const NodeStatus& node) {
  return knows_leader(node) || (is_usable(node) && node.commit_index > 0);
}

std::string two_clusters_error(const NodeStatus& one, const NodeStatus& other) {
  const auto name_of = [](const NodeStatus& node) {
    return node.address + " (cluster " + node.cluster_id + ", " +
           std::to_string(node.keys) + " keys)";
  };
  std::string error =
      name_of(one) + " and " + name_of(other) + " belong to two clusters";
  if (one.cluster_id == other.cluster_id) {
    error +=
        ", which share their id but have different data: a node may have "
        "started without its disk, or with the directory of an earlier cluster";
  }
  return error +
         ". Nothing was changed. Name the servers of one cluster with --server";
}

Result<void> check_one_cluster(std::vector<NodeStatus> nodes) {
  std::erase_if(nodes, [](const auto& node) { return !is_in_a_cluster(node); });
  for (const NodeStatus& one : nodes) {
    for (const NodeStatus& other : nodes) {
      if (are_together(one, other)) continue;
      return failure(two_clusters_error(one, other));
    }
  }
  return {};
}

// Orders the nodes that know a leader. A deposed leader that is cut off has an
// earlier term. A follower that hangs or lags has the term, but is not ready.
std::pair<std::uint64_t, bool> rank_of(const NodeStatus& node) {
  return {node.term, node.is_ready};
}

// Returns a node of the highest rank; null if no node knows a leader.
const NodeStatus* best_informed(const std::vector<NodeStatus>& nodes) {
  const NodeStatus* best = nullptr;
  for (const NodeStatus& node : nodes) {
    if (!knows_leader(node)) continue;
    if (best == nullptr || rank_of(node) > rank_of(*best)) best = &node;
  }
  return best;
}

}  // namespace

Result<ServerChoice> choose_servers(const std::vector<std::string>& addresses,
                                    std::int64_t timeout_ms) {
  CHECK(!addresses.empty());
  if (addresses.size() == 1) return ServerChoice{.preferred = addresses};
  return choose_among(examine(addresses, timeout_ms));
}

Result<ServerChoice> choose_among(const std::vector<NodeStatus>& nodes) {
  const auto checked = check_one_cluster(nodes);
  if (!checked) return tl::make_unexpected(checked.error());
  const NodeStatus* best = best_informed(nodes);
  const auto is_preferred = [&](const NodeStatus& node) {
    if (best != nullptr) {
      return knows_leader(node) && rank_of(node) == rank_of(*best);
    }
    return is_usable(node) || std::ranges::none_of(nodes, is_usable);
  };
  ServerChoice choice;
  for (const NodeStatus& node : nodes) {
    if (!is_preferred(node)) {
      choice.last_resort.push_back(node.address);
      continue;
    }
    choice.preferred.push_back(node.address);
    if (is_usable(node) && node.role == "leader") choice.leader = node.address;
  }
  return choice;
}

std::optional<NodeStatus> leader_of(const NodeStatus& node,
                                    std::int64_t timeout_ms) {
  if (node.role == "leader") return node;
  if (node.leader_address.empty()) return std::nullopt;
  NodeStatus leader = examine({node.leader_address}, timeout_ms).front();
  // Beyond a tunnel, that address may lead to a node of another cluster.
  if (leader.role != "leader" || !are_together(node, leader)) {
    return std::nullopt;
  }
  return leader;
}

bool is_left_behind(const std::string& server,
                    const std::vector<std::string>& addresses,
                    std::int64_t timeout_ms) {
  std::vector<std::string> others = addresses;
  std::erase(others, server);
  if (others.empty()) return false;
  const NodeStatus own = examine({server}, timeout_ms).front();
  if (own.is_ready) return false;
  const std::vector<NodeStatus> nodes = examine(others, timeout_ms);
  const NodeStatus* best = best_informed(nodes);
  if (best == nullptr || !best->is_ready) return false;
  const bool still_leads =
      best->leader == own.id || best->leader_address == server;
  return !still_leads;
}

}  // namespace raft
