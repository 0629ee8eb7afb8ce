// The operators' additions to /v1/status, /readyz and /metrics.
#include <filesystem>
#include <system_error>

#include "api_front.h"
#include "common/api/api_response.h"
#include "common/net/tls/tls.h"
#include "common/program/version.h"
#include "server/server.h"

namespace raft {

std::string log_origin_in(const ServerStatus& status) {
  const Origin& origin = status.log_origin;
  const bool has_backup_only = origin.backup != 0 && origin.number == 0;
  if (status.last_log_index == 0 || has_backup_only) return "";
  return std::to_string(origin.backup) + "-" + std::to_string(origin.number);
}

std::uint64_t disk_free_bytes(const Server& server) {
  std::error_code error;
  const auto space = std::filesystem::space(server.data_directory(), error);
  return error ? 0 : space.available;
}

void Front::add_problems(const ServerStatus& status, JsonWriter& body) const {
  if (!status.operations.unheard.empty()) {
    body.add("doubt", founders_warning(status.operations));
  }
  if (status.operations.is_stalled) body.add("stall", stall_warning(status));
  const std::string problem = server_.operations().machine().health().problem;
  if (!problem.empty()) body.add("program_problem", problem);
}

// A request that names another cluster gets 421, so its client tries another
// address. An operator still gets the whole body, to find out what runs here.
HttpResponse Front::status_response(const HttpRequest& request,
                                    JsonWriter body) const {
  const std::string other = other_cluster(request);
  if (other.empty()) return json(200, body);
  return json(421, body.add("error", "other_cluster").add("message", other));
}

std::optional<HttpResponse> Front::readiness_error(
    const HttpRequest& request) const {
  // /leaderz ignores the health of the user's program, because a leader serves
  // keys even if that program fails.
  if (request.path() == "/leaderz") {
    if (server_.status().role == Role::kLeader) return std::nullopt;
    return unavailable("this node does not lead");
  }
  const std::string problem = server_.operations().machine().health().problem;
  if (problem.empty()) return std::nullopt;
  return unavailable(problem);
}

void Front::set_metrics(const ServerStatus& status) {
  const auto set = [this](const char* name, const char* help, auto value) {
    server_.metrics().set(name, help, static_cast<double>(value));
  };
  set("other_cluster_calls_total",
      "RPCs to or from another cluster, as when an old one comes back.",
      server_.operations().other_clusters().calls());
  set("backups_total", "Completed backups.", backups_);
  const std::vector<NodeId>& unheard = status.operations.unheard;
  set("unheard_member",
      "A founder for whose first response a new cluster waits; 0 if none.",
      unheard.empty() ? kNoNode : unheard.front());
  set("disk_free_bytes",
      "Free space on the data disk.",
      disk_free_bytes(server_));
  set("data_bytes", "Memory for keys and values.", server_.store().bytes());
  set("data_bytes_max",
      "The data limit that this node enforces as leader.",
      status.operations.data_bytes_max);
  set("keys_with_ttl",
      "Keys that expire unless renewed.",
      server_.store().keys_with_ttl());
  set("watches",
      "Clients that wait for changes.",
      status.operations.waiting_clients);
  if (!server_.options().state_machine.empty()) {
    const MachineHealth health = server_.operations().machine().health();
    set("program_healthy",
        "1 while the user's program has its state, and agrees with the log.",
        health.problem.empty());
    set("refused_commands_total",
        "Commands at which the user's program failed.",
        health.refusals);
  }
  if (const std::time_t expiry = tls_expiry(); expiry != 0) {
    set("certificate_expiry_timestamp_seconds",
        "When this node's certificate or its CA expires.",
        expiry);
  }
  server_.metrics().set_version(short_version());
}

}  // namespace raft
