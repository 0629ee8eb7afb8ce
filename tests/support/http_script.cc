#include "tests/support/http_script.h"

namespace raft {
namespace {

std::vector<ScriptedServer::Script> after_the_opening(
    std::vector<ScriptedServer::Script> scripts) {
  const std::string status =
      bytes_of({.body = R"({"id":1,"cluster_id":"c","commit_index":1})"});
  for (ScriptedServer::Script& script : scripts) {
    script = [status, rest = script](ScriptedServer::Connection& connection) {
      if (connection.drop_head("GET /v1/status ")) connection.send(status);
      if (connection.drop_head("GET /readyz ")) connection.send(bytes_of({}));
      rest(connection);
    };
  }
  return scripts;
}

}  // namespace

ScriptedNode::ScriptedNode(const std::vector<Script>& scripts,
                           const std::string& address)
    : ScriptedServer(after_the_opening(scripts), address) {}

std::optional<HttpRequest> receive_request(
    ScriptedServer::Connection& connection) {
  const auto first = connection.receive();
  if (!first) return std::nullopt;
  HttpRequest request;
  request.method = first->substr(0, first->find(' '));
  request.target = first->substr(first->find(' ') + 1);
  request.target = request.target.substr(0, request.target.find(' '));
  for (auto line = connection.receive(); line != "\r";
       line = connection.receive()) {
    if (!line) return std::nullopt;
    const std::size_t colon = line->find(": ");
    request.headers.emplace_back(
        line->substr(0, colon),
        line->substr(colon + 2, line->size() - colon - 3));
  }
  if (const auto length = header_in(request.headers, "Content-Length")) {
    const auto body = connection.receive(std::stoul(*length));
    if (!body) return std::nullopt;
    request.body = *body;
  }
  return request;
}

std::string bytes_of(const HttpResponse& answer) {
  std::string bytes = "HTTP/1.1 " + std::to_string(answer.status) + " Any\r\n";
  for (const auto& [name, value] : answer.headers) {
    bytes += name + ": " + value + "\r\n";
  }
  bytes += "Content-Length: " + std::to_string(answer.body.size());
  return bytes + "\r\n\r\n" + answer.body;
}

HttpResponse unavailable_response() {
  return {
      .status = 503,
      .body = R"({"ok":false,"error":"unavailable","outcome":"not_executed"})"};
}

HttpResponse other_cluster_response() {
  return {.status = 421, .body = R"({"ok":false,"error":"other_cluster"})"};
}

ScriptedServer::Script answering_always(const HttpResponse& answer) {
  return [answer](ScriptedServer::Connection& connection) {
    while (receive_request(connection)) connection.send(bytes_of(answer));
  };
}

std::vector<std::string> lines_with(const ScriptedServer& server,
                                    const std::string& begin) {
  std::vector<std::string> lines;
  for (const std::string& line : server.received()) {
    if (line.starts_with(begin)) {
      lines.push_back(line.substr(0, line.size() - 1));
    }
  }
  return lines;
}

}  // namespace raft
