#include "common/api/node_status.h"

#include <algorithm>

#include "common/api/survey.h"
#include "common/deadline.h"

namespace raft {
namespace {

// The longest wait for a status. A running node responds at once.
constexpr std::int64_t kAnswerMsMax = 2'000;

using MemberSet = std::vector<NodeAddress>;

// Returns the sets of which the cluster of `node` needs a majority each. There
// are two during a change of the members, and a status shows only their union.
// If the node does not name two sets, the members of its status count as one.
std::vector<MemberSet> member_sets_of(const NodeStatus& node) {
  const Deadline deadline = deadline_in_ms(kAnswerMsMax);
  auto connection = HttpConnection::connect(node.address, deadline);
  if (!connection) return {node.members};
  const auto response =
      connection->exchange({.target = "/v1/members"}, deadline);
  const auto json = JsonObject::parse(response ? response->body : "");
  if (!json) return {node.members};
  const auto old_members = nodes_in(*json, "members");
  const auto new_members = nodes_in(*json, "new_members");
  if (!old_members || !new_members) return {node.members};
  return {*old_members, *new_members};
}

// Returns the status of those `members` that respond for this cluster.
std::vector<NodeStatus> responding(const std::string& cluster_id,
                                   const MemberSet& members) {
  std::vector<std::string> addresses;
  for (const NodeAddress& member : members) addresses.push_back(member.client);
  std::vector<NodeStatus> nodes = ask_nodes(addresses, kAnswerMsMax);
  std::erase_if(nodes, [&](const NodeStatus& node) {
    return node.cluster_id != cluster_id;
  });
  return nodes;
}

std::uint64_t last_index_of(const NodeStatus& node) {
  return node.last_entry.second;
}

}  // namespace

NodeStatus status_in(const HttpResponse& response, const std::string& address) {
  const auto json = JsonObject::parse(response.body);
  if (json && json->number("id")) return status_in(*json, address);
  // The server may have sent an error, such as "too many connections".
  const auto said = json ? json->string("message") : failure("");
  return {.address = address, .failure = said.value_or("no node of a cluster")};
}

NodeStatus status_in(const JsonObject& json, const std::string& address) {
  JsonFields fields(json);
  NodeStatus status{.address = address,
                    .cluster_id = fields.string("cluster_id"),
                    .id = fields.number("id"),
                    .role = fields.string("role"),
                    .term = fields.number("term"),
                    .commit_index = fields.number("commit_index"),
                    .last_applied = fields.number("last_applied"),
                    .snapshot_index = fields.number("snapshot_index")};
  status.leader = json.number("leader").value_or(kNoNode);
  status.leader_address = json.string("leader_client_address").value_or("");
  status.is_of_other_cluster = json.string("error") == "other_cluster";
  const auto free = json.number("disk_free_bytes");
  if (free) status.disk_free_bytes = *free;
  status.is_empty = json.number("last_log_index").value_or(1) == 0;
  status.last_entry = {json.number("last_log_term").value_or(0),
                       json.number("last_log_index").value_or(0)};
  status.keys = json.number("keys").value_or(0);
  status.version = json.string("version").value_or("");
  status.stall = json.string("stall").value_or("");
  status.program_problem = json.string("program_problem").value_or("");
  // A message says that the node is of another cluster than the client means.
  status.doubt =
      json.string("message").value_or(json.string("doubt").value_or(""));
  status.log_origin = json.string("log_origin").value_or("");
  const auto members = nodes_in(json, "members");
  if (members) status.members = *members;
  return status;
}

bool are_together(const NodeStatus& one, const NodeStatus& other) {
  return one.cluster_id == other.cluster_id &&
         (one.log_origin == other.log_origin || one.log_origin.empty() ||
          other.log_origin.empty());
}

Result<std::string> latest_of(const std::vector<NodeStatus>& nodes,
                              bool is_named) {
  const auto name_of = [](const NodeStatus& node) {
    return node.address + " (" + std::to_string(node.keys) + " keys)";
  };
  const NodeStatus* latest = nullptr;
  for (const NodeStatus& node : nodes) {
    if (node.is_empty) continue;
    if (latest != nullptr && !are_together(*latest, node)) {
      return failure(name_of(*latest) + " and " + name_of(node) +
                     " have different data: one of them may have started over "
                     "without its disk. Choose one with --server");
    }
    if (latest == nullptr || latest->last_entry <= node.last_entry) {
      latest = &node;
    }
  }
  if (latest == nullptr) {
    return failure(nodes.front().address +
                   " has no data. Is its disk mounted, and its data directory "
                   "the right one?");
  }
  if (latest->doubt.empty() || is_named) return latest->address;
  return failure(name_of(*latest) + ": " + latest->doubt +
                 ". To use this server anyway, name it with --server");
}

std::vector<NodeStatus> ask_nodes(const std::vector<std::string>& addresses,
                                  std::int64_t timeout_ms,
                                  Ask what) {
  const Deadline deadline = deadline_in_ms(std::min(timeout_ms, kAnswerMsMax));
  Survey survey(addresses, what);
  survey.finish(deadline);
  return survey.nodes();
}

bool is_alive(const std::string& cluster_id,
              const std::vector<NodeAddress>& members,
              std::uint64_t last_index) {
  const std::vector<NodeStatus> known = responding(cluster_id, members);
  const auto longest = std::ranges::max_element(known, {}, last_index_of);
  if (longest == known.end() || last_index_of(*longest) < last_index) {
    return false;
  }
  // Only its origin tells a node that lags from one that has started over
  // without its disk. Stage 7 reports none.
  const auto is_living = [&](const NodeStatus& node) {
    if (node.log_origin.empty() || longest->log_origin.empty()) {
      return last_index_of(node) >= last_index;
    }
    return node.log_origin == longest->log_origin;
  };
  const auto has_majority = [&](const MemberSet& set) {
    const auto living =
        std::ranges::count_if(responding(cluster_id, set), is_living);
    return 2 * living > std::ssize(set);
  };
  // The members may have changed since the backup.
  return std::ranges::all_of(member_sets_of(*longest), has_majority);
}

}  // namespace raft
