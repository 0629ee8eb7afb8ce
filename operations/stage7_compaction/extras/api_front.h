// The part of the HTTP API that is for operators: snapshots and backups. It
// stands in front of the Api, which offers it each request first.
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

  // Both must outlive this.
  Front(Api& api, Server& server)
      : api_(api), server_(server), downloads_(server) {}

  // True if this responds to the request, now or later. Otherwise the Api must.
  bool take(const HttpRequest& request, const Respond& respond);

  // Sets the server's metrics of the features for operators.
  void set_metrics(const ServerStatus& status) const;

 private:
  static const ApiRoute<Front> kRoutes[];

  void handle_download(const HttpRequest& request, const Respond& respond);
  void handle_snapshot(const HttpRequest& request, const Respond& respond);
  void count_backup(const HttpRequest& request, const Respond& respond);

  Api& api_;
  Server& server_;
  std::uint64_t backups_ = 0;  // the number that clients have saved
  Downloads downloads_;
};

// The field "log_origin" of /v1/status. Two nodes' logs can be compared if it
// is the same. Empty as long as a node has nothing, or nothing but a backup.
std::string log_origin_in(const ServerStatus& status);

}  // namespace raft
