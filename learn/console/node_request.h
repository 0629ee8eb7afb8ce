// A request of the launcher to one of its nodes, over HTTP with JSON.
#pragma once

#include <cstdint>
#include <string>

#include "common/result.h"

namespace raft {

struct NodeRequest {
  std::string address = {};  // HOST:PORT
  std::string method = "POST";
  std::string target = {};  // the path, such as "/v1/faults"
  std::string json = {};  // the body
  std::int64_t timeout_ms = 500;  // the nodes are on this machine
};

// Sends the request, and waits for the response. Fails unless the node responds
// in time with status 200; the error then includes the body of the response.
Result<void> call_node(const NodeRequest& request);

// Returns the curl command that sends the same request.
std::string curl_command(const NodeRequest& request);

}  // namespace raft
