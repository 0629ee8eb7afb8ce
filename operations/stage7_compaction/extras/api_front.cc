#include "api_front.h"

#include <algorithm>

#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "server/api.h"
#include "server/server.h"

namespace raft {

const ApiRoute<Front> Front::kRoutes[] = {
    {"GET", "/v1/snapshot", &Front::handle_download, "index offset"},
    {"POST", "/v1/snapshot", &Front::handle_snapshot, "consistency"},
    {"POST", "/v1/backups", &Front::count_backup, ""},
};

bool Front::take(const HttpRequest& request, const Respond& respond) {
  const auto by_path = &ApiRoute<Front>::path;
  if (std::ranges::count(kRoutes, request.path(), by_path) == 0) return false;
  if (const auto handler = handler_for(request, kRoutes)) {
    (this->*handler.value())(request, respond);
  } else {
    respond(handler.error());
  }
  return true;
}

void Front::handle_download(const HttpRequest& request,
                            const Respond& respond) {
  const auto part = snapshot_part_in(request);
  if (!part) return respond(bad_request(part.error().message));
  downloads_.send(*part, respond);
}

void Front::handle_snapshot(const HttpRequest& request,
                            const Respond& respond) {
  const bool is_stale = consistency_in(request, Consistency::kLinearizable) ==
                        Consistency::kStale;
  downloads_.make_room();
  // Like a read, a backup must include all writes acknowledged before it.
  api_.read(request, respond, [this, is_stale, respond] {
    server_.take_snapshot(is_stale, [this, respond](auto index) {
      if (!index) {
        return respond(unavailable(
            "no snapshot was taken: the disk has no room for it, or this node "
            "stops or is not ready; the log keeps its entries"));
      }
      JsonWriter body;
      body.add("ok", true).add("snapshot_index", *index);
      const Index committed = server_.status().commit_index;
      // A stale snapshot has the node's whole log, committed or not.
      if (committed < *index) body.add("commit_index", committed);
      respond(json(200, body));
    });
  });
}

// Only the client knows whether it has saved a backup, so it tells the server.
void Front::count_backup(const HttpRequest&, const Respond& respond) {
  ++backups_;
  respond(json(200, JsonWriter().add("ok", true)));
}

void Front::set_metrics(const ServerStatus& status) const {
  const auto set = [this](const char* name, const char* help, auto value) {
    server_.metrics().set(name, help, static_cast<double>(value));
  };
  set("other_cluster_calls_total",
      "RPCs to or from another cluster, as when an old one comes back.",
      server_.operations().other_clusters().calls());
  set("backups_total", "Completed backups.", backups_);
}

std::string log_origin_in(const ServerStatus& status) {
  const Origin& origin = status.log_origin;
  const bool has_backup_only = origin.backup != 0 && origin.number == 0;
  if (status.last_log_index == 0 || has_backup_only) return "";
  return std::to_string(origin.backup) + "-" + std::to_string(origin.number);
}

}  // namespace raft
