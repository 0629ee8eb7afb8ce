// The operators' part of the HTTP API: backups, long polling, long lists, a
// user's program (docs/own_machine.md), and checks for operators' mistakes. The
// Api offers each request to its Front first.
//
// Its functions never wait. Any thread may call send_list() and those that are
// const; the others run on the thread of the HTTP server.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "api_downloads.h"
#include "common/api/api_server.h"
#include "common/threads/worker.h"
#include "extras/replica/replica_kept_lists.h"
#include "extras/replica/watches.h"

namespace raft {

class Api;
class Server;
struct ListRange;
struct ServerStatus;

class Front {
 public:
  using Respond = HttpServerOptions::Respond;

  // `api` and `server` must outlive this object.
  Front(Api& api, Server& server)
      : api_(api), server_(server), downloads_(server) {}

  // Returns true if the Front responds to the request, now or later. Otherwise
  // the Api must handle it.
  bool take(const HttpRequest& request, const Respond& respond);

  // Calls `on_ready` once the store is as fresh as the request asks. A long
  // poll then also waits for a change in `range`: a key, or a prefix of keys.
  // If it ends without one, the store must be that fresh again.
  void read_range(const HttpRequest& request,
                  const Respond& respond,
                  const KeyRange& range,
                  std::function<void()> on_ready);

  // Responds with a page of a list. If it has more than
  // `bytes_max`, a worker makes it.
  void send_list(const ListRange& range,
                 const Respond& respond,
                 std::size_t bytes_max);

  // Adds a field to the body of /v1/status for each problem that the node has.
  void add_problems(const ServerStatus& status, JsonWriter& body) const;

  // The response of /v1/status: 200, or 421 if the client names another
  // cluster.
  HttpResponse status_response(const HttpRequest& request,
                               JsonWriter body) const;

  // Beyond a node that serves keys, /leaderz asks for a leader, and /readyz for
  // a healthy program. Returns the error if that is missing.
  std::optional<HttpResponse> readiness_error(const HttpRequest& request) const;

  // Updates the metrics that belong to the features for operators.
  void set_metrics(const ServerStatus& status);

 private:
  // A long poll that has ended without a change.
  struct IdlePoll {
    Respond respond;
    std::function<void()> on_ready;
  };

  static const ApiRoute<Front> kRoutes[];
  void handle_download(const HttpRequest& request, const Respond& respond);
  void handle_snapshot(const HttpRequest& request, const Respond& respond);
  void count_backup(const HttpRequest& request, const Respond& respond);
  // These two pass a command, or a query, to the user's program.
  void handle_run(const HttpRequest& request, const Respond& respond);
  void handle_ask(const HttpRequest& request, const Respond& respond);
  std::string other_cluster(const HttpRequest& request) const;
  void send_page(const ListRange& range,
                 const Respond& respond,
                 std::size_t bytes_max,
                 KeptLists::State kept);
  // These two run on watch_worker_.
  void confirm_soon(IdlePoll poll);
  void confirm_idle_polls();

  Api& api_;
  Server& server_;
  std::uint64_t backups_ = 0;  // how many backups clients have saved
  Downloads downloads_;
  Worker list_worker_;  // makes the large pages of lists
  std::vector<IdlePoll> idle_polls_;  // only watch_worker_ uses them
  Worker watch_worker_;  // responds to long polls, and never waits
};

// Returns "log_origin" of /v1/status: how the log began. Only logs of equal
// origin are comparable. Empty if a node has no data, or only a backup's.
std::string log_origin_in(const ServerStatus& status);

// The free space on the disk with the node's data; 0 if that is not known.
std::uint64_t disk_free_bytes(const Server& server);

// Returns the response that refuses to add a member, or to remove the member
// `removed`, while a new cluster awaits its founders. Nothing otherwise.
std::optional<HttpResponse> founders_error(const ServerStatus& status,
                                           const std::string& method,
                                           NodeId removed);

}  // namespace raft
