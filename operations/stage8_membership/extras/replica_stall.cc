// A leader that all hear, and that is of no use: most members store nothing, or
// its own disk stands still.
#include <chrono>
#include <set>
#include <utility>

#include "replica/replica.h"

namespace raft {
namespace {

constexpr std::chrono::seconds kPatience(10);

}  // namespace

void Extras::note_progress() {
  const Index committed = node_.commit_index();
  const bool has_progress = std::exchange(committed_, committed) != committed;
  const bool is_waiting =
      node_.role() == Role::kLeader && committed < node_.log().last_index();
  if (has_progress || !is_waiting) progress_at_ = now_;
  // At its leader's first entry, a node knows how much others have allowed.
  const bool knows_limit =
      node_.log().term_at(node_.last_applied()) == node_.current_term();
  node_.set_condition(
      {knows_limit ? data_limit_.bytes_max : 0, is_waiting && is_stalled()});
}

bool Extras::is_stalled() const {
  if (node_.role() == Role::kLeader) {
    return now_ > progress_at_ + kPatience && node_.has_active_quorum();
  }
  return node_.leader() != kNoNode && node_.is_leader_stalled();
}

// The disk of this leader stands still. Others store the entries, and it would
// keep all of them in memory. One more dead node, and nobody could write.
void Extras::leave_to_others() {
  const bool is_stuck = replica_.write_began_ < now_ - kPatience;
  if (!is_stuck || now_ < next_leave_ || node_.role() != Role::kLeader) return;
  next_leave_ = now_ + kPatience;
  const RaftOptions& options = replica_.options_;
  const Configuration& latest = node_.log().configuration();
  std::set<NodeId> others;
  for (const NodeAddress& member : latest.all()) {
    if (member.id == options.id) continue;
    const std::int64_t silence = node_.ticks_since_response(member.id);
    if (silence <= options.election_ticks_max) others.insert(member.id);
  }
  if (latest.quorum().is_majority(others)) node_.transfer_leadership();
}

}  // namespace raft
