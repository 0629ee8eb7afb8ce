// Requests and answers of HTTP for the scripts of a ScriptedServer.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/net/http/http.h"
#include "tests/support/scripted_server.h"

namespace raft {

// The next request, headers and body as they came; nothing when the connection
// ends first.
std::optional<HttpRequest> receive_request(
    ScriptedServer::Connection& connection);

// The bytes of an answer, with a Content-Length.
std::string bytes_of(const HttpResponse& answer);

// The refusals of a node that has no leader, and of a node of another cluster.
HttpResponse unavailable_response();
HttpResponse other_cluster_response();

// Answers each request like this, as long as the client wants.
ScriptedServer::Script answering_always(const HttpResponse& answer);

// A ScriptedServer that is a node of the cluster "c". It answers the requests
// with which a client opens a connection: for its status and its readiness.
// Neither the scripts nor received() see these.
class ScriptedNode : public ScriptedServer {
 public:
  explicit ScriptedNode(const std::vector<Script>& scripts,
                        const std::string& address = "");
};

// What came, line by line, if it begins like this; without the line's end.
std::vector<std::string> lines_with(const ScriptedServer& server,
                                    const std::string& begin);

}  // namespace raft
