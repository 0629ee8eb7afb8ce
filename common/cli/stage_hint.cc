#include "common/cli/stage_hint.h"

#include "common/api/node_status.h"

namespace raft {

Reply with_stage_hint(Reply reply, const ClientOptions& options) {
  // This is short, because the command's own time is already up.
  constexpr std::int64_t kLookMs = 100;
  if (reply.outcome == Outcome::kDone || !reply.error.empty()) return reply;
  if (reply.cause == ErrorCause::kOtherProtocol) return reply;
  for (const NodeStatus& node : ask_nodes(options.servers, kLookMs)) {
    if (node.cause != ErrorCause::kOtherProtocol) continue;
    reply.message += ". At " + node.address + ", " + node.failure;
    break;
  }
  return reply;
}

}  // namespace raft
