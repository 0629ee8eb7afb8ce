#include "common/cli/client_members.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <optional>
#include <thread>
#include <unistd.h>

#include "common/api/server_choice.h"
#include "common/cli/periodic_task.h"
#include "common/cluster/cluster.h"
#include "common/json.h"
#include "common/number.h"
#include "common/program/user_directory.h"

namespace raft {
namespace {

constexpr std::chrono::seconds kBetweenLines(1);

// The timeout of a status request. It is short, because the command can't exit
// during such a request.
constexpr std::int64_t kRequestMs = 1000;

// How long to wait for a new member to respond, because it may still be
// starting.
constexpr std::int64_t kStartMs = 10'000;

// Prints a line such as "node 6 has 1200 of 60000 entries" for each non-voting
// member.
void print_progress(const std::string& members) {
  const auto json = JsonObject::parse(members);
  if (!json) return;
  JsonFields fields(*json);
  const std::uint64_t last = fields.number("last_log_index");
  for (const JsonObject& server : fields.objects("non_voting")) {
    JsonFields its(server);
    std::fprintf(stderr,
                 "node %s has %s of %s entries\n",
                 std::to_string(its.number("id")).c_str(),
                 std::to_string(its.number("match_index")).c_str(),
                 std::to_string(last).c_str());
  }
}

// Returns the leader's list of members as JSON, or "" without a leader. Only
// the leader knows how many entries new members have.
std::string members_at_leader(const Reply& any_status) {
  const auto status = JsonObject::parse(any_status.json);
  if (!status) return "";
  const auto leader = status->string("leader_client_address");
  if (!leader || leader->empty()) return "";
  return Client({*leader}, kRequestMs).members().json;
}

// Makes the change that `send` asks for, and prints its progress every second.
Reply with_progress(const Client& client, const std::function<Reply()>& send) {
  Client observer = client.with_timeout(kRequestMs);
  const PeriodicTask progress(kBetweenLines, [&] {
    const Reply status = observer.status();
    if (status.cause == ErrorCause::kOtherProtocol) {
      std::fprintf(stderr, "%s\n", kJsonLineError);
    }
    const std::string members = members_at_leader(status);
    if (members.empty()) std::fputs("no leader has responded yet\n", stderr);
    print_progress(members);
  });
  return send();
}

// Parses a node id. Returns kNoNode if `text` is no number.
NodeId id_in(const std::string& text) {
  return number_in(text).value_or(kNoNode);
}

Reply refusal(Outcome outcome, const std::string& why) {
  return {.outcome = outcome, .message = why + "; nothing was changed"};
}

// Returns an error unless the new member responds at its client address. With a
// wrong address, clients would not find the leader once this node leads.
std::optional<Reply> refuse_address(const NodeAddress& node,
                                    const ClientOptions& options) {
  const std::string name = "node " + std::to_string(node.id);
  Client client({node.client}, std::min(options.change_timeout_ms, kStartMs));
  const Reply reply = client.status();
  const auto status = JsonObject::parse(reply.json);
  if (reply.outcome != Outcome::kDone || !status) {
    return refusal(Outcome::kNotExecuted,
                   name +
                       " does not respond to clients. Is it running, and at " +
                       "this address? " + reply.message);
  }
  const NodeId id = status->number("id").value_or(kNoNode);
  if (id == node.id) return std::nullopt;
  return refusal(Outcome::kBadRequest,
                 node.client + " is the address of node " + std::to_string(id) +
                     ", not of " + name);
}

// Prints the members that the change removes, because the file may lack a line
// by mistake. At a terminal, it then pauses so that the user can cancel.
void announce_removal(const Cluster& cluster,
                      const std::vector<NodeAddress>& members) {
  std::string removed;
  for (const NodeAddress& member : members) {
    if (cluster.find(member.id) != nullptr) continue;
    removed += (removed.empty() ? "" : ", ") + std::to_string(member.id) +
               " at " + member.client;
  }
  if (removed.empty()) return;
  const bool has_reader = isatty(STDERR_FILENO) != 0;
  std::fprintf(stderr,
               "removing the members that the file does not name: %s%s\n",
               removed.c_str(),
               has_reader ? ". Ctrl-C stops it in the next five seconds" : "");
  if (has_reader) std::this_thread::sleep_for(std::chrono::seconds(5));
}

// Returns an error if no server responds, if the servers belong to another
// cluster than `cluster`, or if a new member has a wrong address.
std::optional<Reply> refuse_members(Client& client,
                                    const Cluster& cluster,
                                    const ClientOptions& options) {
  const Reply reply = client.status();
  const auto json = JsonObject::parse(reply.json);
  if (reply.outcome != Outcome::kDone || !json) return reply;
  const NodeStatus server = status_in(*json, client.last_server());
  const std::string& id = server.cluster_id;
  // The id of a restored built-in cluster has a suffix that the file lacks.
  const std::string built_in = kBuiltInClusterId;
  const bool is_restored =
      cluster.cluster_id == built_in && id.starts_with(built_in + "-");
  if (id != cluster.cluster_id && !is_restored) {
    return refusal(Outcome::kBadRequest,
                   "the file describes the cluster " + cluster.cluster_id +
                       ", and the servers are those of " + id);
  }
  const auto members =
      leader_of(server, options.timeout_ms).value_or(server).members;
  for (const NodeAddress& node : cluster.nodes) {
    if (std::ranges::count(members, node) > 0) continue;
    const auto refused = refuse_address(node, options);
    if (refused) return refused;
  }
  announce_removal(cluster, members);
  return std::nullopt;
}

Reply send_change(Client& client, const ClientOptions& options) {
  const auto& words = options.command;
  HttpRequest request{.method = "POST", .target = "/v1/members"};
  if (words[0] == "add-member") {
    const NodeAddress node{id_in(words[1]), words[2], words[3]};
    // A malformed address is left for the server to refuse.
    const auto refused =
        is_address(node.client) ? refuse_address(node, options) : std::nullopt;
    if (refused) return *refused;
    request.body = json_of(node).text();
  } else if (words[0] == "remove-member") {
    return with_progress(client,
                         [&] { return client.remove_member(words[1]); });
  } else if (words[0] == "set-members") {
    const auto cluster = read_cluster(in_user_directory(words[1]));
    if (!cluster) return refusal(Outcome::kBadRequest, cluster.error().message);
    const auto refused = refuse_members(client, *cluster, options);
    if (refused) return *refused;
    request.method = "PUT";
    request.body =
        JsonWriter().add_objects("members", json_of(cluster->nodes)).text();
  } else {
    request.target = "/v1/leadership";
    request.body = JsonWriter().add("to", id_in(words[1])).text();
  }
  return with_progress(client, [&] { return client.ask_leader(request); });
}

// Returns the status and the readiness of the server that has last answered.
NodeStatus last_server_of(Client& client, Deadline deadline) {
  const auto json = JsonObject::parse(
      client.ask_last_server({.target = "/v1/status"}, deadline).json);
  if (!json) return {.address = client.last_server()};
  NodeStatus node = status_in(*json, client.last_server());
  const Reply ready = client.ask_last_server({.target = "/readyz"}, deadline);
  node.is_ready = ready.outcome == Outcome::kDone;
  return node;
}

}  // namespace

bool changes_cluster(const ClientOptions& options) {
  const std::string& command = options.command[0];
  return command == "add-member" || command == "remove-member" ||
         command == "set-members" || command == "transfer-leader";
}

Reply change_cluster(Client& client, const ClientOptions& options) {
  client.set_timeout(options.change_timeout_ms);
  Reply reply = send_change(client, options);
  client.set_timeout(options.timeout_ms);
  return reply;
}

Reply list_members(Client& client, const ClientOptions& options) {
  const Deadline deadline = deadline_in_ms(options.timeout_ms);
  const auto left_ms = [&] { return microseconds_until(deadline) / 1000; };
  Reply reply = client.members();
  if (reply.outcome != Outcome::kDone) return reply;
  const NodeStatus node = last_server_of(client, deadline);
  if (options.servers.size() == 1) {
    if (node.is_ready) return reply;
  } else if (node.role == "leader") {
    return reply;
  } else if (const auto leader = leader_of(node, left_ms())) {
    // The client's addresses may lack that of a leader that has joined later.
    Reply latest = Client({leader->address}, left_ms()).members();
    if (latest.outcome == Outcome::kDone) return latest;
  }
  const std::string name =
      node.id == kNoNode ? "the node" : "node " + std::to_string(node.id);
  reply.message = "this is the list of " + name + " at " + node.address +
                  ", which may be out of date";
  return reply;
}

}  // namespace raft
