// Sends an HTTP request of the launcher to one of its nodes.
#include "learn/console/node_request.h"

#include "common/deadline.h"
#include "common/net/http/http_connection.h"

namespace raft {

Result<void> call_node(const NodeRequest& request) {
  const Deadline deadline = deadline_in_ms(request.timeout_ms);
  auto connection = HttpConnection::connect(request.address, deadline);
  if (!connection) return std::unexpected(connection.error());
  const auto sent =
      connection->send({.method = request.method,
                        .target = request.target,
                        .headers = {{"Content-Type", "application/json"}},
                        .body = request.json},
                       deadline);
  if (!sent) return sent;
  const auto response = connection->receive(deadline);
  if (!response) return std::unexpected(response.error());
  if (response->status == 200) return {};
  return failure("status " + std::to_string(response->status) + ": " +
                 response->body);
}

std::string curl_command(const NodeRequest& request) {
  return "curl -X " + request.method + " " + request.address + request.target +
         " -d '" + request.json + "'";
}

}  // namespace raft
