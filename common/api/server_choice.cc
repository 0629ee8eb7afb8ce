#include "common/api/server_choice.h"

#include <algorithm>
#include <utility>

namespace raft {
namespace {

constexpr std::int64_t kRoundMsMax = 2000;
constexpr std::int64_t kLeaderMsMax = 1000;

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

std::string two_clusters_error(const NodeStatus& one, const NodeStatus& other) {
  const auto name_of = [](const NodeStatus& node) {
    return node.address + " (cluster " + node.cluster_id + ", " +
           std::to_string(node.keys) + " keys)";
  };
  std::string error =
      name_of(one) + " and " + name_of(other) + " belong to two clusters";
  if (are_together(one, other)) {
    error += ", which share their id but no member";
  } else if (one.cluster_id == other.cluster_id) {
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
      if (are_of_one_cluster(one, other)) continue;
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

// True if a node that serves names all these `addresses` as its members.
bool are_members(const std::vector<std::string>& addresses,
                 const std::vector<NodeStatus>& nodes) {
  const NodeStatus* best = best_informed(nodes);
  if (best == nullptr || !best->is_ready) return false;
  return std::ranges::all_of(addresses, [&](const std::string& address) {
    return std::ranges::count(best->members, address, &NodeAddress::client) > 0;
  });
}

}  // namespace

bool is_in_a_cluster(const NodeStatus& node) {
  return knows_leader(node) || (is_usable(node) && node.commit_index > 0);
}

bool share_a_member(const NodeStatus& one, const NodeStatus& other) {
  if (one.members.empty() || other.members.empty()) return true;
  const auto is_same = [](const NodeAddress& left, const NodeAddress& right) {
    return left.id == right.id && left.client == right.client;
  };
  return std::ranges::find_first_of(one.members, other.members, is_same) !=
         one.members.end();
}

bool are_of_one_cluster(const NodeStatus& one, const NodeStatus& other) {
  const bool has_origins = !one.log_origin.empty() && !other.log_origin.empty();
  return are_together(one, other) &&
         (has_origins || share_a_member(one, other));
}

const NodeStatus* best_informed(const std::vector<NodeStatus>& nodes) {
  const NodeStatus* best = nullptr;
  for (const NodeStatus& node : nodes) {
    if (!knows_leader(node)) continue;
    if (best == nullptr || rank_of(node) > rank_of(*best)) best = &node;
  }
  return best;
}

void wait_for_round(Survey& survey,
                    std::int64_t timeout_ms,
                    std::int64_t member_wait_ms) {
  const TimePoint began = Clock::now();
  const Deadline limit = deadline_in_ms(std::min(timeout_ms / 4, kRoundMsMax));
  std::optional<Clock::duration> first;  // the time of the first response
  while (!survey.unfinished().empty()) {
    const std::vector<NodeStatus> nodes = survey.nodes();
    if (!first && std::ranges::any_of(nodes, is_usable)) {
      first = Clock::now() - began;
    }
    Deadline end = limit;
    if (first) {
      const std::chrono::milliseconds wait(
          are_members(survey.unfinished(), nodes) ? member_wait_ms
                                                  : kStrangerWaitMs);
      end = std::min(limit, began + 2 * *first + wait);
    }
    if (Clock::now() >= end) return;
    survey.wait(end);
  }
}

Result<ServerChoice> choose_among(const std::vector<NodeStatus>& nodes) {
  const auto checked = check_one_cluster(nodes);
  if (!checked) return std::unexpected(checked.error());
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
  NodeStatus leader =
      ask_nodes({node.leader_address}, std::min(timeout_ms / 4, kLeaderMsMax))
          .front();
  // Beyond a tunnel, that address may lead to a node of another cluster.
  if (leader.role != "leader" || !are_together(node, leader)) {
    return std::nullopt;
  }
  return leader;
}

}  // namespace raft
