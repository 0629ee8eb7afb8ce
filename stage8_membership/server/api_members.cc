// Changes of the members and of the leader (§6), for operators.
#include <algorithm>

#include "api.h"
#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/check.h"
#include "common/cluster/cluster.h"
#include "members_request.h"
#include "server.h"

namespace raft {
namespace {

// A new node has the built-in id, unless it is told another one.
std::string advice_on_cluster_id(const std::string& id) {
  if (id == kBuiltInClusterId) return "";
  return " And does its --cluster FILE have the cluster_id " + id + "?";
}

// Of the members that a client wants, those that the leader does not reach, as
// in "nodes 3, 4".
std::string unreached(const std::vector<NodeAddress>& wanted,
                      const ServerStatus& status,
                      std::int64_t silence_ms_max) {
  std::string names;
  for (const NodeAddress& member : wanted) {
    const bool is_reached =
        std::ranges::count(status.configuration.members, member) > 0 &&
        std::ranges::none_of(status.peers, [&](const PeerStatus& peer) {
          return peer.id == member.id && peer.last_contact_ms > silence_ms_max;
        });
    if (is_reached) continue;
    names += (names.empty() ? "" : ", ") + std::to_string(member.id);
  }
  return (!names.contains(',') ? "node " : "nodes ") + names;
}

}  // namespace

void Api::handle_members(const HttpRequest&, const Respond& respond) {
  const ServerStatus status = server_.status();
  const Configuration& latest = status.configuration;
  // New servers that still catch up, and removed ones that don't know it yet.
  std::vector<JsonWriter> non_voting;
  for (const PeerStatus& peer : status.peers) {
    if (latest.contains(peer.id)) continue;
    non_voting.push_back(
        JsonWriter().add("id", peer.id).add("match_index", peer.match_index));
  }
  respond(json(200,
               JsonWriter()
                   .add("config_index", latest.index)
                   .add("joint", latest.is_joint())
                   .add_objects("members", json_of(latest.members))
                   .add_objects("new_members", json_of(latest.new_members))
                   .add_objects("non_voting", non_voting)
                   .add("last_log_index", status.last_log_index)));
}

void Api::change_members(const HttpRequest& request, const Respond& respond) {
  if (request.method != "DELETE" && !is_json(request)) {
    return respond(unsupported_media_type(request));
  }
  const auto update = members_update_in(request);
  if (!update) return respond(bad_request(update.error().message));
  const ServerStatus status = server_.status();
  if (status.role != Role::kLeader) return respond(not_leader(request.target));
  const Configuration& latest = status.configuration;
  if (update->config_index.value_or(latest.index) != latest.index) {
    return respond(
        answer_to_change(ChangeResult::kConfigChanged, request.target));
  }
  if (update->removed != kNoNode && !latest.contains(update->removed)) {
    return respond(error_response(
        404,
        "not_found",
        "there is no such member; this request changed nothing"));
  }
  if (const auto error =
          founders_error(status, request.method, update->removed)) {
    return respond(*error);
  }
  auto members = updated(latest.members, *update);
  if (!members) return respond(bad_request(members.error().message));
  server_.change_members(
      *members,
      latest.index,
      [this, respond, target = request.target, wanted = *members](
          ChangeResult result) {
        respond(result == ChangeResult::kNoMajority
                    ? no_majority(wanted)
                    : answer_to_change(result, target));
      });
}

HttpResponse Api::no_majority(const std::vector<NodeAddress>& wanted) const {
  return error_response(
      504,
      "catch_up_timeout",
      "after this change, " +
          unreached(wanted,
                    server_.status(),
                    server_.options().election_timeout.max_ms) +
          " would be unreachable, and the others are not a majority: all "
          "writes would fail. Nothing was changed. First start or remove the "
          "members that don't respond");
}

HttpResponse Api::answer_to_change(ChangeResult result,
                                   const std::string& target) const {
  switch (result) {
    case ChangeResult::kDone:
      return json(
          200,
          JsonWriter()
              .add("ok", true)
              .add("config_index", server_.status().configuration.index));
    case ChangeResult::kNotLeader:
      return not_leader(target);
    case ChangeResult::kInProgress:
      return error_response(409,
                            "change_in_progress",
                            "the members or the leader are changing already; "
                            "this request changed nothing. Try again soon");
    case ChangeResult::kConfigChanged:
      return error_response(409,
                            "config_changed",
                            "the members have another config_index; nothing "
                            "was changed. GET /v1/members shows them");
    case ChangeResult::kNoMajority:
    case ChangeResult::kCatchUpTimeout:
      return error_response(
          504,
          "catch_up_timeout",
          "a new member did not confirm the log in time; nothing was changed. "
          "Does it run with --join, with an empty data directory, and at these "
          "addresses?" +
              advice_on_cluster_id(server_.cluster_id()));
    case ChangeResult::kLeadershipLost:
      return json(
          503,
          error("leadership_lost",
                "this node is no longer the leader; the next leader decides "
                "whether the members change. GET /v1/members will show it")
              .add("outcome", "unknown"));
  }
  CHECK(false);
}

void Api::handle_leadership(const HttpRequest& request,
                            const Respond& respond) {
  if (!is_json(request)) return respond(unsupported_media_type(request));
  const auto to = new_leader_in(request);
  if (!to) return respond(bad_request(to.error().message));
  const ServerStatus status = server_.status();
  if (status.role != Role::kLeader) return respond(not_leader(request.target));
  const Configuration& latest = status.configuration;
  if (!contains(latest.is_joint() ? latest.new_members : latest.members, *to)) {
    return respond(bad_request(
        "the new leader must be a member that is not being removed"));
  }
  server_.transfer_leadership(*to, [respond, to](bool is_done) {
    if (is_done) {
      return respond(
          json(200, JsonWriter().add("ok", true).add("leader", *to)));
    }
    respond(
        json(504,
             error("transfer_timeout",
                   "this node has not seen the other take over in time; writes "
                   "continue at the leader that GET /v1/status names")
                 .add("outcome", "unknown")));
  });
}

}  // namespace raft
