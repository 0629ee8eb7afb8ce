// The part of the HTTP API that is for operators: backups, long polling, a
// user's program, and the checks against their mistakes. It stands in front of
// the Api, which offers it each request first.
//
// Its functions never wait. Any thread may call those that are const; the
// others run on the thread of the HTTP server.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/api/api_server.h"
#include "common/store/watches.h"
#include "common/threads/worker.h"
#include "operations/shared/api_downloads.h"
#include "store/write_result.h"

namespace raft {

class Api;
class OwnMachine;
class Server;
struct ServerStatus;

class Front {
 public:
  using Respond = HttpServerOptions::Respond;

  // Both must outlive this.
  Front(Api& api, Server& server)
      : api_(api), server_(server), downloads_(server) {}

  // True if this responds to the request, now or later. Otherwise the Api must.
  bool take(const HttpRequest& request, const Respond& respond);

  // As Api::read(), for a key or for all keys with a prefix. But if the request
  // is a long poll, it then waits for a change in `range`.
  void read_range(const HttpRequest& request,
                  const Respond& respond,
                  const KeyRange& range,
                  std::function<void()> on_ready);

  // The response that replaces "no such key" and "these are all keys" while an
  // unheard member may have more keys. Nothing otherwise, or for a stale read.
  std::optional<HttpResponse> missing_keys_error(bool is_stale = false) const;

  // The write's status. But while keys may be missing, a write that has found
  // no value counts as refused.
  WriteStatus status_of(const WriteResult& result) const;

  // Adds a field to the body of /v1/status for each problem that the node has.
  void add_problems(const ServerStatus& status, JsonWriter& body) const;

  // The response of /v1/status: 200, or 421 if the client names another
  // cluster.
  HttpResponse status_response(const HttpRequest& request,
                               JsonWriter body) const;

  // The response of /readyz or /leaderz if the node does not lead, is stalled,
  // or has a failing program. Nothing otherwise.
  std::optional<HttpResponse> readiness_error(const HttpRequest& request,
                                              const ServerStatus& status) const;

  // Sets the server's metrics of the features for operators.
  void set_metrics(const ServerStatus& status);

 private:
  static const ApiRoute<Front> kRoutes[];

  void handle_download(const HttpRequest& request, const Respond& respond);
  void handle_snapshot(const HttpRequest& request, const Respond& respond);
  void count_backup(const HttpRequest& request, const Respond& respond);
  void handle_run(const HttpRequest& request, const Respond& respond);
  void handle_ask(const HttpRequest& request, const Respond& respond);
  std::string other_cluster(const HttpRequest& request) const;
  OwnMachine& machine() const;

  Api& api_;
  Server& server_;
  std::uint64_t backups_ = 0;  // the number that clients have saved
  Downloads downloads_;
  Worker watch_worker_;  // responds to long polls, and never waits
};

// The field "log_origin" of /v1/status. Two nodes' logs can be compared if it
// is the same. Empty as long as a node has nothing, or nothing but a backup.
std::string log_origin_in(const ServerStatus& status);

// The free space on the disk with the node's data; 0 if that is not known.
std::uint64_t disk_free_bytes(const Server& server);

// The response that refuses to remove an unheard member, because it may have
// the only copy of the data. Nothing if `removed` is no such member.
std::optional<HttpResponse> removal_error(const ServerStatus& status,
                                          NodeId removed);

}  // namespace raft
