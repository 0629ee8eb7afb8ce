// The operators' part of the HTTP API: snapshots and backups. The Api offers
// each request to its Front first.
//
// Its functions run on the thread of the HTTP server, and never wait.
#pragma once

#include <cstdint>
#include <string>

#include "common/api/api_server.h"
#include "operations/shared/api_downloads.h"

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

  // Updates the metrics that belong to the features for operators.
  void set_metrics(const ServerStatus& status) const;

 private:
  static const ApiRoute<Front> kRoutes[];

  void handle_download(const HttpRequest& request, const Respond& respond);
  void handle_snapshot(const HttpRequest& request, const Respond& respond);
  void count_backup(const HttpRequest& request, const Respond& respond);

  Api& api_;
  Server& server_;
  std::uint64_t backups_ = 0;  // how many backups clients have saved
  Downloads downloads_;
};

// Returns "log_origin" of /v1/status: how the log began. Only logs of equal
// origin are comparable. Empty if a node has no data, or only a backup's.
std::string log_origin_in(const ServerStatus& status);

}  // namespace raft
