#include "own_address.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <string>
#include <tuple>

#include "common/check.h"
#include "common/cluster/cluster.h"
#include "common/logging.h"
#include "common/net/rpc/connect_client.h"
#include "common/program/service.h"

namespace raft {
namespace {

constexpr std::int64_t kCallTimeoutMs = 500;

// Returns the RPC method whose input has the type of `request`.
const google::protobuf::MethodDescriptor& method_of(
    const google::protobuf::Message& request) {
  const auto& service = *request.GetDescriptor()->file()->service(0);
  int at = 0;
  while (service.method(at)->input_type() != request.GetDescriptor()) ++at;
  return *service.method(at);
}

}  // namespace

void OwnAddress::check(NodeId called,
                       const google::protobuf::Message& own_request) {
  const auto& method = method_of(own_request);
  const std::string service(method.service()->full_name());
  const std::string name(method.name());
  const std::unique_ptr<google::protobuf::Message> response(own_request.New());
  const std::string address = members_.peer_address(id_);
  // Try several times, because this process may have been paused during a call.
  for (int tries = 0; tries < 3 && !is_reached_; ++tries) {
    // Ignore the response: only is_reached_ tells whether this node has
    // received the call.
    std::ignore =
        ConnectClient(address, service)
            .call(name, own_request, *response, deadline_in_ms(kCallTimeoutMs));
  }
  const std::string id = std::to_string(id_);
  const std::string other = std::to_string(called);
  if (!is_reached_) {
    const std::string found = "this machine runs as node " + id +
                              ", and is at the address of node " + other +
                              ", not at " + address + ". Is its --id wrong";
    if (is_numeric(address)) refuse(found + "?");
    // After a power cut, DNS may still have old addresses. So exit with
    // fatal(), which allows a restart that resolves the name again.
    fatal(found + ", or does DNS have an old address?");
  }
  log_warning("the address of node " + other + " is that of node " + id +
              ": correct it with the client's set-members");
}

}  // namespace raft
