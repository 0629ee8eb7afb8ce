// Detects a *stalled* leader, whose heartbeats arrive but which commits
// nothing, and replaces a leader whose own disk hangs.
#include <chrono>
#include <set>
#include <utility>

#include "replica/replica.h"

namespace raft {
namespace {

constexpr std::chrono::seconds kStallTimeout(10);

}  // namespace

// Records this leader's last progress, and the state to report to its peers.
void Extras::note_progress() {
  const Index committed = node_.commit_index();
  const bool has_progress = std::exchange(committed_, committed) != committed;
  const bool is_waiting =
      node_.role() == Role::kLeader && committed < node_.log().last_index();
  if (has_progress || !is_waiting) progress_at_ = now_;
  // The store's size limit is known once this term's first entry is applied.
  const bool knows_limit =
      node_.log().term_at(node_.last_applied()) == node_.current_term();
  node_.set_condition(
      {.data_bytes_max = knows_limit ? data_limit_.bytes_max : 0,
       .is_stalled = is_waiting && is_stalled()});
}

bool Extras::is_stalled() const {
  if (node_.role() == Role::kLeader) {
    return now_ > progress_at_ + kStallTimeout && node_.has_active_quorum();
  }
  return node_.leader() != kNoNode && node_.is_leader_stalled();
}

// Transfers leadership if a disk write hangs for kStallTimeout and the others
// are a live majority. Otherwise unwritten entries would pile up in memory.
void Extras::leave_to_others() {
  const bool is_stuck = replica_.write_began_ < now_ - kStallTimeout;
  if (!is_stuck || now_ < next_leave_ || node_.role() != Role::kLeader) return;
  next_leave_ = now_ + kStallTimeout;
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
