// Asks several nodes how they are, all at once and without threads. So a silent
// one holds up no other, and the caller decides how long it is worth waiting.
//
// Belongs to one thread at a time.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/api/node_status.h"
#include "common/deadline.h"
#include "common/net/http/http_connection.h"

namespace raft {

using Connections = std::map<std::string, HttpConnection>;  // by server

class Survey {
 public:
  // Begins to ask `addresses` (HOST:PORT each). It takes their connections from
  // `kept`, if that is given and has them.
  Survey(const std::vector<std::string>& addresses,
         Ask what,
         Connections* kept = nullptr);

  // Takes all steps that are possible now, without waiting.
  void advance();

  // Waits until a step may be possible, or until `deadline`, and then advances.
  void wait(Deadline deadline);

  // Waits until all nodes have responded or failed, or until `deadline`.
  void finish(Deadline deadline);

  // Returns the connection over which the node has sent its status, or nothing
  // if it is closed or still owes a response.
  std::optional<HttpConnection> take_connection(const std::string& address);

  // Returns what is known so far, in the order of the addresses. A node that
  // has not responded has a failure.
  std::vector<NodeStatus> nodes() const;

  // Returns the addresses that still owe a response.
  std::vector<std::string> unfinished() const;

 private:
  struct Probe {
    NodeStatus node = {};
    std::vector<std::string> paths = {};  // that have no response yet
    std::unique_ptr<PendingStream> pending = {};
    std::optional<HttpConnection> connection = {};
    bool is_sent = false;  // the request for the first path
    bool has_response = false;  // to any request
    bool has_reconnected = false;  // after a response
  };

  static Result<void> advance(Probe& probe);
  static Result<void> connect(Probe& probe);
  static void take_response(Probe& probe, const HttpResponse& response);

  std::vector<Probe> probes_;
};

}  // namespace raft
