#include "members_request.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "common/json.h"
#include "common/number.h"

namespace raft {

Result<MembersUpdate> members_update_in(const HttpRequest& request) {
  MembersUpdate update;
  if (request.method == "DELETE") {
    const std::string_view path = request.path();
    const auto id = number_in(path.substr(path.rfind('/') + 1), 1);
    if (!id) return failure("a member's id must be a positive integer");
    update.removed = *id;
    if (request.body.empty()) return update;
    const auto known =
        JsonObject::parse(request.body).and_then([](const JsonObject& body) {
          return body.has_only("");
        });
    if (!known) return std::unexpected(known.error());
    return update;
  }
  const auto body = JsonObject::parse(request.body);
  if (!body) return std::unexpected(body.error());
  update.replaces_all = request.method == "PUT";
  // A PUT may contain all the fields that a GET returns.
  const auto known = body->has_only(
      update.replaces_all
          ? "members config_index joint new_members non_voting last_log_index"
          : "id client peer");
  if (!known) return std::unexpected(known.error());
  if (!update.replaces_all) {
    const auto member = node_in(*body);
    if (!member) return std::unexpected(member.error());
    update.members = {*member};
    return update;
  }
  auto members = nodes_in(*body, "members");
  if (!members) return std::unexpected(members.error());
  update.members = std::move(*members);
  if (!body->has("config_index")) return update;
  const auto index = body->number("config_index");
  if (!index) return std::unexpected(index.error());
  update.config_index = *index;
  return update;
}

Result<std::vector<NodeAddress>> updated(std::vector<NodeAddress> members,
                                         const MembersUpdate& update) {
  if (update.replaces_all) {
    // Nobody has checked the new addresses. In case they are wrong, the members
    // that don't move must be a majority.
    const auto moved = std::ranges::count_if(members, [&](const auto& member) {
      const auto next =
          std::ranges::find(update.members, member.id, &NodeAddress::id);
      return next != update.members.end() && next->peer != member.peer;
    });
    if (2 * static_cast<std::size_t>(moved) >= members.size()) {
      return failure(
          "half of the members or more would move to other addresses. Add new "
          "nodes there, and remove the old ones");
    }
    const auto checked = check_local_hosts(update.members);
    if (!checked) return std::unexpected(checked.error());
    return update.members;
  }
  std::erase_if(members, [&](const NodeAddress& member) {
    return member.id == update.removed;
  });
  for (const NodeAddress& added : update.members) {
    const auto known = std::ranges::find(members, added.id, &NodeAddress::id);
    // Adding a member is idempotent.
    if (known != members.end() && *known == added) return members;
    if (known != members.end()) {
      return failure("node " + std::to_string(added.id) +
                     " is a member already, at other addresses. To move it, "
                     "add a new node there, and remove the old one");
    }
    const auto there = std::ranges::find_if(members, [&](const auto& member) {
      return member.client == added.client || member.peer == added.peer;
    });
    if (there != members.end()) {
      return failure("node " + std::to_string(there->id) +
                     " is a member at this address. If it has lost its disk, "
                     "remove it first");
    }
    members.push_back(added);
  }
  std::ranges::sort(members, {}, &NodeAddress::id);
  auto checked = check_nodes(members);
  // A removal adds no address, so it skips the check for loopback hosts.
  if (checked && !update.members.empty()) checked = check_local_hosts(members);
  if (!checked) return std::unexpected(checked.error());
  return members;
}

Result<NodeId> new_leader_in(const HttpRequest& request) {
  const auto body = JsonObject::parse(request.body);
  if (!body) return std::unexpected(body.error());
  const auto known = body->has_only("to");
  if (!known) return std::unexpected(known.error());
  return body->number("to");
}

}  // namespace raft
