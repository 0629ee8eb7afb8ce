#include "common/cli/node_table.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "common/api/node_status.h"
#include "common/cluster/cluster.h"

namespace raft {
namespace {

using Row = std::vector<std::string>;

// Only the last stage reports its free disk space and its version.
bool has_operators_columns(const std::vector<NodeStatus>& nodes) {
  return std::ranges::any_of(nodes, [](const NodeStatus& node) {
    return node.disk_free_bytes || !node.version.empty();
  });
}

Row titles(const std::vector<NodeStatus>& nodes) {
  Row row = {"node", "role", "clients", "applied", "behind", "snapshot"};
  if (has_operators_columns(nodes)) {
    row.insert(row.end(), {"disk free", "version"});
  }
  row.emplace_back("term");
  return row;
}

// Returns the most up-to-date node, by term and commit index, that has
// responded and is in the same cluster as `one`. REQUIRES: `one` has responded.
const NodeStatus* newest(const std::vector<NodeStatus>& nodes,
                         const NodeStatus& one) {
  const NodeStatus* newest = nullptr;
  for (const NodeStatus& node : nodes) {
    if (!node.failure.empty() || !are_together(node, one)) continue;
    const auto knowledge = std::pair(node.term, node.commit_index);
    if (newest == nullptr ||
        knowledge > std::pair(newest->term, newest->commit_index)) {
      newest = &node;
    }
  }
  return newest;
}

// The members of all clusters to which `nodes` belong.
std::vector<NodeAddress> members_of(const std::vector<NodeStatus>& nodes) {
  std::vector<NodeAddress> members;
  for (const NodeStatus& node : nodes) {
    if (!node.failure.empty()) continue;
    for (const NodeAddress& member : newest(nodes, node)->members) {
      if (std::ranges::count(members, member) == 0) members.push_back(member);
    }
  }
  return members;
}

// Sends another status request to each node that has responded, and a first one
// to the members that were not asked yet. Silent nodes are not retried.
// Afterwards `nodes` has all members, but no silent address of a non-member,
// because the list of servers may be outdated.
void ask_again(std::vector<NodeStatus>& nodes, std::int64_t timeout_ms) {
  const std::vector<NodeAddress> members = members_of(nodes);
  std::vector<std::string> addresses;
  for (const NodeStatus& node : nodes) {
    if (node.failure.empty()) addresses.push_back(node.address);
  }
  for (const NodeAddress& member : members) {
    const bool is_known = std::ranges::any_of(nodes, [&](const auto& node) {
      return node.id == member.id || node.address == member.client;
    });
    if (!is_known) addresses.push_back(member.client);
  }
  std::erase_if(nodes, [](const auto& node) { return node.failure.empty(); });
  for (NodeStatus& node : ask_nodes(addresses, timeout_ms)) {
    nodes.push_back(std::move(node));
  }
  for (NodeStatus& node : nodes) {
    const auto member =
        std::ranges::find(members, node.address, &NodeAddress::client);
    if (node.id == kNoNode && member != members.end()) node.id = member->id;
  }
  std::erase_if(nodes, [](const auto& node) { return node.id == kNoNode; });
  std::ranges::stable_sort(nodes, {}, &NodeStatus::id);
}

// Returns the line below the table for the case that no node has responded as
// the leader.
std::string about_leader(const std::vector<NodeStatus>& nodes) {
  for (const NodeStatus& node : nodes) {
    const auto leader = std::ranges::find(nodes, node.leader, &NodeStatus::id);
    if (leader == nodes.end() || leader->failure.empty()) continue;
    return "node " + std::to_string(leader->id) + " leads, says node " +
           std::to_string(node.id) + ", but does not respond to this client";
  }
  if (std::ranges::all_of(
          nodes, [](const NodeStatus& node) { return node.members.empty(); })) {
    return "no node is a member: each was started with `join`, and waits until "
           "a leader adds it. For a new cluster, start them without it, and "
           "with new data directories";
  }
  return "no leader responds: writes need a majority of the members";
}

std::string in_gib(std::uint64_t bytes) {
  char text[32];
  std::snprintf(
      text, sizeof text, "%.1f GiB", static_cast<double>(bytes) / (1 << 30));
  return text;
}

// Returns the first two nodes that belong to different clusters, or none if
// there is only one cluster.
std::vector<NodeStatus> two_clusters(const std::vector<NodeStatus>& nodes) {
  for (const NodeStatus& one : nodes) {
    for (const NodeStatus& other : nodes) {
      const bool have_answered = one.failure.empty() && other.failure.empty();
      if (have_answered && !are_together(one, other)) return {one, other};
    }
  }
  return {};
}

std::string about(const std::vector<NodeStatus>& two_clusters) {
  const std::string one = "node " + std::to_string(two_clusters[0].id);
  const std::string other = "node " + std::to_string(two_clusters[1].id);
  if (two_clusters[0].cluster_id == two_clusters[1].cluster_id) {
    return one + " and " + other +
           " have different data, so these are two clusters: one of the nodes "
           "may have started with the directory of an earlier cluster, or "
           "without its disk. If a disk was missing, keep both disks, and see "
           "\"Lose a majority\" in operating.md";
  }
  return "these are two clusters (split brain): clients that know both may "
         "write to either. Stop the nodes of the one that you have given up";
}

// Returns the id of the node's cluster. If another cluster has the same id, the
// origin of its log tells them apart.
std::string cluster_of(const NodeStatus& node,
                       const std::vector<NodeStatus>& nodes) {
  const bool has_namesake = std::ranges::any_of(nodes, [&](const auto& other) {
    return other.cluster_id == node.cluster_id && !are_together(node, other);
  });
  if (!has_namesake) return node.cluster_id;
  return node.cluster_id + "/" + node.log_origin;
}

// Returns the node's row. `before` has the statuses of the previous round,
// against which the node's lag is measured.
Row row_of(const NodeStatus& node,
           const std::vector<NodeStatus>& nodes,
           const std::vector<NodeStatus>& before) {
  const std::string id = node.id == kNoNode ? "?" : std::to_string(node.id);
  if (!node.failure.empty()) {
    // Strip "cannot connect to HOST:PORT" from the error, because the row
    // already says that.
    const std::size_t colon = node.failure.find(": ");
    const std::size_t begin = colon == std::string::npos ? 0 : colon + 2;
    return {id, "no response", node.address, node.failure.substr(begin)};
  }
  const bool is_member =
      std::ranges::count(
          newest(nodes, node)->members, node.id, &NodeAddress::id) > 0;
  const NodeStatus* earlier = newest(before, node);
  const std::uint64_t committed =
      earlier == nullptr ? node.last_applied : earlier->commit_index;
  const std::uint64_t behind =
      committed - std::min(committed, node.last_applied);
  const std::string role = is_member ? node.role : "no member";
  Row row = {id,
             two_clusters(nodes).empty()
                 ? role
                 : role + " in " + cluster_of(node, nodes),
             node.address,
             std::to_string(node.last_applied),
             std::to_string(behind),
             std::to_string(node.snapshot_index)};
  if (has_operators_columns(nodes)) {
    row.push_back(node.disk_free_bytes ? in_gib(*node.disk_free_bytes) : "-");
    row.push_back(node.version.empty() ? "-" : node.version);
  }
  row.push_back(std::to_string(node.term));
  return row;
}

// Aligns the rows in columns. The last cell of a row does not widen its column.
std::string aligned(const std::vector<Row>& rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (const Row& row : rows) {
    for (std::size_t i = 0; i + 1 < row.size(); ++i) {
      widths[i] = std::max(widths[i], row[i].size());
    }
  }
  std::string text;
  for (const Row& row : rows) {
    std::string line;
    std::size_t end = 0;
    for (std::size_t i = 0; i < row.size(); ++i) {
      line.resize(end, ' ');
      line += row[i];
      end += widths[i] + 2;
    }
    text += (text.empty() ? "" : "\n") + line;
  }
  return text;
}

}  // namespace

Result<std::string> node_table(const std::vector<std::string>& servers,
                               std::int64_t timeout_ms) {
  auto nodes = ask_nodes(servers, timeout_ms / 2);
  const auto has_answer = [&] {
    return std::ranges::any_of(
        nodes, &std::string::empty, &NodeStatus::failure);
  };
  // The nodes are asked three times: first for the members, then for the commit
  // index, and then for how much of it each has applied.
  std::vector<NodeStatus> before;
  for (int i = 0; i < 2 && has_answer(); ++i) {
    before = nodes;
    ask_again(nodes, timeout_ms / 2);
  }
  std::vector<Row> rows = {titles(nodes)};
  for (const NodeStatus& node : nodes) {
    rows.push_back(row_of(node, nodes, before));
  }
  std::string table = aligned(rows);
  if (!has_answer()) return failure("no node responds\n" + table);
  if (const auto two = two_clusters(nodes); !two.empty()) {
    return table + "\n" + about(two);
  }
  for (const NodeStatus& node : nodes) {
    if (!node.doubt.empty()) return table + "\n" + node.doubt;
  }
  for (const NodeStatus& node : nodes) {
    if (node.role == "leader" && !node.stall.empty()) {
      return table + "\n" + node.stall;
    }
  }
  if (std::ranges::count(nodes, "leader", &NodeStatus::role) == 0) {
    table += "\n" + about_leader(nodes);
  }
  for (const NodeStatus& node : nodes) {
    if (node.program_problem.empty()) continue;
    table += "\nnode " + std::to_string(node.id) + ": " + node.program_problem;
  }
  return table;
}

}  // namespace raft
