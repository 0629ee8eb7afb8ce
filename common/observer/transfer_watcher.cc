#include "common/observer/transfer_watcher.h"

#include <utility>

namespace raft {
namespace {

bool is_getting_snapshot(const Progress& follower, const ObservedNode& leader) {
  if (follower.next_index >= leader.log().first_index()) return false;
  // A dead follower is sent a first chunk too, but its transfer begins only
  // when it returns.
  if (follower.ticks_since_response > leader.options().election_ticks_max)
    return false;
  // Until a chunk has a result, the leader replaces a snapshot that is too old.
  return follower.transfer.offset > 0 ||
         follower.transfer.last.index >= leader.log().base().index;
}

}  // namespace

void TransferWatcher::after(const ObservedNode& node, Decisions& decisions) {
  if (node.role() != Role::kLeader) return reported_.clear();
  // A node that was removed may return empty, and get the same snapshot again.
  std::erase_if(reported_, [&](const auto& report) {
    const NodeId follower = report.first;
    return !node.progress().contains(follower) ||
           node.next_index(follower) >= node.log().first_index();
  });
  for (const auto& [follower, progress] : node.progress()) {
    if (!is_getting_snapshot(progress, node)) continue;
    const Index index = progress.transfer.last.index;
    if (std::exchange(reported_[follower], index) == index) continue;
    decisions.push_back(
        decision::SendsSnapshot{.follower = follower,
                                .index = index,
                                .next_index = progress.next_index});
  }
}

}  // namespace raft
