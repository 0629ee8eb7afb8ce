#include "common/trace/lost_entries.h"

#include "common/logging.h"
#include "common/trace/event_text.h"

namespace raft {

void LostEntries::note_rejection_by(NodeId follower,
                                    const Rejection& rejection,
                                    std::uint64_t acknowledged) {
  if (rejection.match_index >= acknowledged) return;
  if (count(follower, rejection, acknowledged) != kRejectionsAtLeader) return;
  log_warning(node_name(follower) + " has lost " +
              entries_name(rejection.match_index + 1, acknowledged) +
              ", which it had acknowledged, so this leader can't bring it up "
              "to date. " +
              advice(follower));
}

void LostEntries::note_own_rejection(NodeId leader,
                                     const Rejection& rejection) {
  if (count(leader, rejection, 0) != kRejectionsAtFollower) return;
  log_warning(node_name(self_) + " needs entry " +
              std::to_string(rejection.match_index + 1) + ", but the leader, " +
              node_name(leader) +
              ", does not send it. Either the leader gets no responses, or "
              "this node has lost entries that it had acknowledged. " +
              advice(self_));
}

// How often the same rejection has occurred in a row, this one included.
std::uint64_t LostEntries::count(NodeId other,
                                 const Rejection& rejection,
                                 std::uint64_t acknowledged) {
  Repeats& repeats = repeats_[other];
  if (repeats.rejection != rejection || repeats.acknowledged != acknowledged) {
    repeats = {.rejection = rejection, .acknowledged = acknowledged};
  }
  return ++repeats.count;
}

std::string LostEntries::advice(NodeId follower) const {
  const std::string restart = "Start " + node_name(follower) +
                              " with its former --data-dir. If that is gone, ";
  if (features_.has_members) {
    return restart + "replace the node: remove-member, then add-member";
  }
  if (features_.has_elections) {
    return restart +
           "restart the leader: the next one sends the entries. That is not "
           "safe, because the node has also forgotten its vote";
  }
  return restart + "restart the leader, which then sends the entries";
}

}  // namespace raft
