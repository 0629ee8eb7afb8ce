#include "moved_members.h"

#include <algorithm>
#include <utility>

#include "common/api/node_status.h"
#include "common/check.h"
#include "common/server/listening.h"

namespace raft {
namespace {

constexpr std::int64_t kAnswerMs = 1'000;

struct Move {
  NodeAddress from = {};
  NodeAddress to = {};
};

std::vector<Move>& moves() {
  static std::vector<Move> moves;
  return moves;
}

}  // namespace

Result<void> choose_moves(const std::string& former_file, const Cluster& now) {
  const auto former = read_cluster(former_file);
  if (!former) return std::unexpected(former.error());
  if (former->cluster_id != now.cluster_id) return {};
  for (const NodeAddress& from : former->nodes) {
    const NodeAddress* to = now.find(from.id);
    if (to != nullptr && *to != from) moves().push_back({from, *to});
  }
  return {};
}

bool has_moves() {
  return !moves().empty();
}

std::vector<NodeAddress> after_moves(std::vector<NodeAddress> nodes) {
  for (NodeAddress& node : nodes) {
    const auto move = std::ranges::find(moves(), node, &Move::from);
    if (move != moves().end()) node = move->to;
  }
  return nodes;
}

void end_moves(const std::vector<NodeAddress>& members) {
  std::erase_if(moves(), [&](const Move& move) {
    return std::ranges::count(members, move.from) == 0;
  });
}

void check_old_addresses(const std::vector<NodeAddress>& stored,
                         const std::string& cluster_id) {
  std::vector<std::string> addresses;  // the old client addresses
  for (const Move& move : moves()) {
    const bool is_stored = std::ranges::count(stored, move.from) > 0;
    if (is_stored && !are_one_endpoint(move.from.client, move.to.client)) {
      addresses.push_back(move.from.client);
    }
  }
  for (const NodeStatus& node : ask_nodes(addresses, kAnswerMs)) {
    const auto member =
        std::ranges::find(stored, node.address, &NodeAddress::client);
    if (node.id != member->id || node.cluster_id != cluster_id) continue;
    fatal("node " + std::to_string(node.id) + " still runs at " + node.address +
          ". Stop all nodes before you start one with --moved-from");
  }
}

}  // namespace raft
