// The live console: a web page that shows a local cluster of real processes,
// and lets the learner inject faults. The launcher, the process that starts the
// nodes, serves it (--console). README.md has the design.
//
//   recording, trace_merger   the events of the cluster
//   cluster_control           the learner's actions on the nodes
//   client_commands           runs the client program
//   access, console_api       access control, and the HTTP API
//   page/, scenes/            the files for the browser
//
// The main thread does all the work, one iteration at a time. The HTTP server's
// thread only queues requests for it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/net/http/http_server.h"
#include "common/random_token.h"
#include "common/threads/inbox.h"
#include "learn/console/access.h"
#include "learn/console/client_commands.h"
#include "learn/console/cluster_control.h"
#include "learn/console/console_api.h"
#include "learn/console/console_options.h"
#include "learn/console/local_nodes.h"
#include "learn/console/recording.h"
#include "learn/console/trace_merger.h"

namespace raft {

class Console {
 public:
  // How long an iteration waits for requests, which also delays new events.
  static constexpr int kIterationMs = 40;

  Console(ConsoleOptions options, LocalNodes& nodes);

  // Stops serving; clients that still run are killed.
  ~Console();

  // Starts all nodes.
  void launch() { control_.launch(); }

  // Starts serving the page on the base port, or on any free port if there is
  // none or it is in use. The nodes' ports derive from the base port, but none
  // of them uses it. Returns the address for the browser. It contains the
  // secret access token, so it gives full control of the nodes.
  std::string serve();

  // Handles requests for kIterationMs, and then reads the nodes' new events.
  // Call it in a loop.
  void run_iteration();

  // Whether a node has ended by itself, with a failure status or by a signal.
  bool has_seen_crash() const { return control_.has_seen_crash(); }

 private:
  // Queues the request for the main thread, which checks access and responds.
  void handle(HttpRequest request, const HttpServerOptions::Respond& respond);

  LocalNodes& nodes_;
  const std::optional<std::uint64_t> base_port_;
  Inbox<std::function<void()>> tasks_;  // for the main thread
  std::string pipe_buffer_;  // reused for each read of a node's trace events
  TraceMerger events_;
  Recording recording_;
  ClientCommands clients_;
  ClusterControl control_;
  ConsoleApi api_;
  const std::string token_ = random_token();
  const ConsoleAccess access_{token_};
  std::optional<HttpServer> server_;
};

}  // namespace raft
