// What a server says of itself.
#include "server.h"

namespace raft {

ServerStatus Server::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

std::optional<std::string> Server::why_not_ready() const {
  // The loop publishes the status, so that of a hanging loop is out of date.
  if (loop_.hangs()) {
    return "this node's event loop hangs; perhaps its disk does, or nobody "
           "reads its log output";
  }
  if (status().is_ready) return std::nullopt;
  return "this node does not know yet what is committed";
}

void Server::publish_status() {
  const RaftNode& node = replica_.node();
  ServerStatus status = {
      .stage = options_.stage,
      .id = *options_.id,
      .role = node.role(),
      .term = node.current_term(),
      .leader = node.leader(),
      .leader_client_address = members_.client_address(node.leader()),
      .commit_index = node.commit_index(),
      .last_applied = node.last_applied(),
      .last_log_index = node.log().last_index(),
      .is_ready = replica_.is_ready()};
  if (node.role() == Role::kLeader) status.peers = peer_statuses();
  const std::lock_guard lock(mutex_);
  status_ = std::move(status);
}

std::vector<PeerStatus> Server::peer_statuses() const {
  const RaftNode& node = replica_.node();
  std::vector<PeerStatus> peers;
  for (NodeId id : members_.ids()) {
    if (id == *options_.id) continue;
    peers.push_back(
        {.id = id,
         .match_index = node.match_index(id),
         .next_index = node.next_index(id),
         .last_contact_ms = node.ticks_since_response(id) * kTickMs});
  }
  return peers;
}

}  // namespace raft
