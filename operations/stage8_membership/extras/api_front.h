// The operators' part of the HTTP API: backups, long polling, a user's program
// (docs/own_machine.md), and checks for operators' mistakes. The Api offers
// each request to its Front first. api_missing_keys.cc defines *unheard*.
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
class Server;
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
  void read_range(const HttpRequest& request,
                  const Respond& respond,
                  const KeyRange& range,
                  std::function<void()> on_ready);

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
  static const ApiRoute<Front> kRoutes[];
  void handle_download(const HttpRequest& request, const Respond& respond);
  void handle_snapshot(const HttpRequest& request, const Respond& respond);
  void count_backup(const HttpRequest& request, const Respond& respond);
  // These two pass a command, or a query, to the user's program.
  void handle_run(const HttpRequest& request, const Respond& respond);
  void handle_ask(const HttpRequest& request, const Respond& respond);
  std::string other_cluster(const HttpRequest& request) const;

  Api& api_;
  Server& server_;
  std::uint64_t backups_ = 0;  // how many backups clients have saved
  Downloads downloads_;
  Worker watch_worker_;  // responds to long polls, and never waits
};

// Returns "log_origin" of /v1/status: how the log began. Only logs of equal
// origin are comparable. Empty if a node has no data, or only a backup's.
std::string log_origin_in(const ServerStatus& status);

// The free space on the disk with the node's data; 0 if that is not known.
std::uint64_t disk_free_bytes(const Server& server);

// Returns the error that replaces "no such key" or a list of keys while an
// unheard member may have more keys. Nothing otherwise, or for a stale read.
std::optional<HttpResponse> missing_keys_error(const Server& server,
                                               bool is_stale = false);

// Returns the write's status, or kUnheardMember if the write found no value
// while an unheard member may have the key.
WriteStatus status_of(const WriteResult& result, const Server& server);

// The response that refuses to remove an unheard member, because it may have
// the only copy of the data. Nothing if `removed` is no such member.
std::optional<HttpResponse> removal_error(const ServerStatus& status,
                                          NodeId removed);

}  // namespace raft
