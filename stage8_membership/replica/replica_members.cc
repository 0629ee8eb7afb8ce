// Changes of the members (§6), and of the leader, that operators ask for.
#include "replica.h"

namespace raft {

void Replica::handle(MembersRequest request) {
  const auto reject = [&](ChangeResult result) {
    answer(std::move(request.done), result);
  };
  if (node_.role() != Role::kLeader) return reject(ChangeResult::kNotLeader);
  if (request.config_index != node_.log().configuration().index) {
    return reject(ChangeResult::kConfigChanged);
  }
  const bool has_begun = node_.change_members(request.members,  // C_new
                                              request.have_moved);
  if (!has_begun) return reject(ChangeResult::kInProgress);
  change_done_ = std::move(request.done);
}

void Replica::handle(TransferRequest request) {
  if (!request.to) is_stopping_ = true;
  const bool is_leading = request.to == options_.id;
  if (!is_leading && !node_.transfer_leadership(request.to)) {
    return answer(std::move(request.done), false);
  }
  request.deadline = now_ + options_.election_ticks_max * kTick;
  pending_transfers_.push_back(std::move(request));
}

void Replica::continue_transfers() {
  const NodeId leader = node_.leader();
  std::erase_if(pending_transfers_, [&](const TransferRequest& request) {
    const bool is_done = request.to
                             ? leader == *request.to
                             : leader != kNoNode && leader != options_.id;
    if (!is_done && now_ < request.deadline) return false;
    answer(request.done, is_done);
    return true;
  });
  if (node_.is_transferring()) {
    transfer_deadline_ = now_ + options_.election_ticks_max * kTick;
  }
  if (held_proposals_.empty() || is_handing_over()) return;
  for (Proposal& proposal : std::exchange(held_proposals_, {})) {
    handle(std::move(proposal));
  }
}

// While the leadership moves, writes wait. Their clients learn who leads next,
// unless this node has left the cluster, or can't reach it: then it does not
// hear of that.
bool Replica::is_handing_over() const {
  const bool will_know = node_.leader() == kNoNode && !node_.is_outside() &&
                         now_ < transfer_deadline_;
  return node_.is_transferring() || (!held_proposals_.empty() && will_know);
}

// Its snapshot must be durable first (replica_snapshot.cc), unless the disk is
// full. While this node hears a leader, it may be about to join.
void Replica::update_is_removed() {
  const Index index = node_.log().configuration().index;
  const bool is_durable =
      node_.snapshot_index() >= index && !node_.is_writing();
  const bool is_disk_full = now_ < next_retry_;
  is_removed_ = index > 0 && node_.is_outside() && node_.leader() == kNoNode &&
                (is_removed_ || is_durable || is_disk_full);
}

}  // namespace raft
