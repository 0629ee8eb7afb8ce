#include "api_front.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "server/api.h"
#include "server/server.h"

namespace raft {

const ApiRoute<Front> Front::kRoutes[] = {
    {"GET", "/v1/snapshot", &Front::handle_download, "index offset"},
    {"POST", "/v1/snapshot", &Front::handle_snapshot, "consistency"},
    {"POST", "/v1/backups", &Front::count_backup, ""},
    {"POST", "/v1/run", &Front::handle_run, ""},
    {"GET", "/v1/ask", &Front::handle_ask, "query consistency"},
};

bool Front::take(const HttpRequest& request, const Respond& respond) {
  const std::string other = other_cluster(request);
  if (!other.empty() && request.path().starts_with("/v1/") &&
      request.path() != "/v1/status") {
    respond(early_refusal(421, "other_cluster", other, &request.headers));
    return true;
  }
  const auto by_path = &ApiRoute<Front>::path;
  if (std::ranges::count(kRoutes, request.path(), by_path) == 0) return false;
  if (const auto handler = handler_for(request, kRoutes)) {
    (this->*handler.value())(request, respond);
  } else {
    respond(handler.error());
  }
  return true;
}

// A client with an old cluster file may find another cluster at one of its
// addresses. Returns the message for such a client, and otherwise "".
std::string Front::other_cluster(const HttpRequest& request) const {
  const auto named = header_in(request.headers, "Raft-Cluster");
  if (!named) return "";
  const std::string cluster_id = percent_decode(*named).value_or("");
  if (server_.operations().other_clusters().is_meant_by(cluster_id)) return "";
  return "this server belongs to the other cluster " + server_.cluster_id() +
         ", and not to that of the client's file, which may be old";
}

void Front::handle_download(const HttpRequest& request,
                            const Respond& respond) {
  const auto part = snapshot_part_in(request);
  if (!part) return respond(bad_request(part.error().message));
  // Refuse a backup while an unheard founder may have more keys. For a download
  // in parts, the read of handle_snapshot() has already checked that.
  const bool is_whole_backup = part->index == 0 && part->has_rest;  // 0: newest
  const OperationsStatus status = server_.status().operations;
  if (is_whole_backup && !status.unheard.empty()) {
    return respond(unavailable(founders_warning(status)));
  }
  downloads_.send(*part, respond);
}

void Front::handle_snapshot(const HttpRequest& request,
                            const Respond& respond) {
  const bool is_stale = Api::is_stale(request);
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
      const ServerStatus status = server_.status();
      const Index committed = status.commit_index;
      // A stale snapshot has the node's whole log, committed or not.
      if (committed < *index) body.add("commit_index", committed);
      if (!status.operations.unheard.empty()) {
        body.add("doubt", founders_warning(status.operations));
      }
      respond(json(200, body));
    });
  });
}

// Only the client knows whether it has saved a backup, so it tells the server.
void Front::count_backup(const HttpRequest&, const Respond& respond) {
  ++backups_;
  respond(json(200, JsonWriter().add("ok", true)));
}

void Front::read_range(const HttpRequest& request,
                       const Respond& respond,
                       const KeyRange& range,
                       std::function<void()> on_ready) {
  const auto time = watch_time_in(request);  // given only in a long poll
  if (!time) return respond(bad_request(time.error().message));
  if (!time->is_given) return api_.read(request, respond, std::move(on_ready));
  // One change may wake thousands of clients: don't delay heartbeats for them.
  const WatchDone done = [this,
                          respond,
                          on_ready,
                          is_stale = Api::is_stale(request)](WatchEnd end) {
    if (end == WatchEnd::kRefused) {
      return respond(unavailable("too many clients wait for changes"));
    }
    if (end == WatchEnd::kChanged || is_stale) {
      return watch_worker_.post(on_ready);
    }
    watch_worker_.post([=, this] { confirm_soon({respond, on_ready}); });
  };
  api_.read(request, respond, [this, range, time, done] {
    server_.post(Watch{.range = range,
                       .changed_after = time->changed_after,
                       .wait_s = time->wait_s,
                       .done = done});
  });
}

// A node that is cut off also sees no change. So before it says that the value
// is still the same, it repeats the linearizable read. The polls that are
// already in the worker's queue share that read.
void Front::confirm_soon(IdlePoll poll) {
  if (idle_polls_.empty()) watch_worker_.post([this] { confirm_idle_polls(); });
  idle_polls_.push_back(std::move(poll));
}

void Front::confirm_idle_polls() {
  const auto polls =
      std::make_shared<std::vector<IdlePoll>>(std::exchange(idle_polls_, {}));
  server_.read(Consistency::kLinearizable, [this, polls](ReadStatus read) {
    watch_worker_.post([this, polls, read] {
      if (read == ReadStatus::kReady) {
        for (const IdlePoll& poll : *polls) poll.on_ready();
      } else {
        const HttpResponse error = api_.read_failed();
        for (const IdlePoll& poll : *polls) poll.respond(error);
      }
    });
  });
}

// A PUT names all members, so it is the way to go on without a founder, or to
// correct its address. A DELETE is too easily sent for a node that is only
// down.
std::optional<HttpResponse> founders_error(const ServerStatus& status,
                                           const std::string& method,
                                           NodeId removed) {
  const std::vector<NodeId>& unheard = status.operations.unheard;
  if (unheard.empty() || method == "PUT") return std::nullopt;
  const std::string why =
      "nothing was changed: " + founders_warning(status.operations);
  if (std::ranges::count(unheard, removed) == 0) return unavailable(why);
  return error_response(409, "unheard_member", why);
}

}  // namespace raft
