// The HTTP API that the console's page uses. Its handlers run on the main
// thread, so nothing here needs a lock.
//
//   GET  cluster              the stage, its features, and the nodes
//   POST cluster              {"nodes":7,"election_timeout_ms":"never",
//                             "snapshot_log_bytes":600}: a new cluster; any of
//                             these may be missing
//   GET  events?after=N       long polling for the events from number N on
//   GET  trace                the recording as lines, for //tools:timeline
//   GET  scenes               the scripted demonstrations in scenes/
//   POST nodes/3/ACTION       kill, pause, continue, restart or join
//   PUT  nodes/3/faults       fields of /v1/faults
//   PUT  nodes/3/log          gives the node a prepared log, for a scene
//   PUT  links/2-4            {"cut":true}
//   POST client?word=put&word=n&word=3     runs the client program: put n 3
//
// All paths begin with /api/. A response is JSON; an error is {"error":"…"}.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/deadline.h"
#include "common/net/http/http_server.h"
#include "learn/console/client_commands.h"
#include "learn/console/cluster_control.h"
#include "learn/console/recording.h"
#include "learn/console/trace_merger.h"

namespace raft {

class ConsoleApi {
 public:
  using Respond = HttpServerOptions::Respond;
  // Queues a function for the main thread. Any thread may call it.
  using Post = std::function<void(std::function<void()>)>;

  ConsoleApi(ClusterControl& control,
             ClientCommands& clients,
             TraceMerger& events,
             Recording& recording,
             Post post);

  // Responds at once, or later, when the result is ready.
  void handle(const HttpRequest& request, const Respond& respond);

  // Responds to the waiting requests whose events or nodes are ready. Call it
  // in each iteration of the main thread's loop.
  void run_iteration();

 private:
  // A request for events that waits for its response.
  struct Poll {
    std::uint64_t after = 0;  // the number of the first event that it wants
    TimePoint since = {};  // when it arrived
    Respond respond = {};
  };
  // A request that has started nodes, and waits until they serve clients.
  struct PendingStart {
    std::vector<NodeId> nodes = {};  // the nodes that are not ready yet
    Deadline deadline = {};
    std::string command = {};  // the equivalent shell command, for the page
    Respond respond = {};
  };

  ApiResult<void> dispatch(const HttpRequest& request, const Respond& respond);
  ApiResult<void> get(const HttpRequest& request, const Respond& respond);
  ApiResult<void> renew(const JsonObject& body, const Respond& respond);
  ApiResult<void> run_client(const HttpRequest& request,
                             const Respond& respond);
  ApiResult<void> act_on_node(const HttpRequest& request,
                              const std::string& node,
                              const std::string& what,
                              const JsonObject& body,
                              const Respond& respond);
  ApiResult<void> set_link(const std::string& ends,  // such as "2-4"
                           const JsonObject& body,
                           const Respond& respond);
  bool answer_poll(const Poll& poll);

  ClusterControl& control_;
  ClientCommands& clients_;
  TraceMerger& events_;
  Recording& recording_;
  const Post post_;
  std::vector<Poll> polls_;
  std::vector<PendingStart> starts_;
  std::uint64_t commands_started_ = 0;  // gives each client command an id
};

// Returns a response with the headers of ConsoleAccess::headers().
HttpResponse console_response(int status,
                              std::string body,
                              const std::string& content_type);
HttpResponse console_error(int status, const std::string& message);

}  // namespace raft
