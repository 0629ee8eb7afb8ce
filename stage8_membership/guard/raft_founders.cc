// The Guard's check for a majority that has lost its disks. Two empty nodes of
// three look like a new cluster, although the third has all the data. The same
// holds for two nodes that restore a backup again. So a new cluster serves no
// client until each of its first members, the *founders*, has stored an entry.
// A founder with other data stores none, because its log has another origin.
//
// From then on the cluster is *founded*, forever. Each node saves that fact,
// and leaders and followers tell it to each other. The members' lowest command
// format is saved and sent with it, so it is known while some of them are down.
#include <algorithm>

#include "raft_guard.h"

namespace raft {
namespace {

Founding founding_of(const Letter& letter) {
  return static_cast<Founding>(letter.guard.founding);
}

}  // namespace

void Guard::note_founding(const Letter& letter, const RaftNode& node) {
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  if (args != nullptr && args->term >= node.current_term()) {
    note_leaders_founding(letter, node);
  }
  // Only a success shows that the follower is of this cluster: a node with
  // other data also responds, and its own cluster is founded.
  const auto* result = std::get_if<AppendEntriesResult>(&letter.message);
  if (result != nullptr && result->success &&
      result->term == node.current_term()) {
    note_followers_founding(letter);
  }
}

void Guard::note_leaders_founding(const Letter& request, const RaftNode& node) {
  const Founding leaders = founding_of(request);
  if (founding_ == Founding::kFounded && leaders == Founding::kWaiting) return;
  lowest_format_ = request.guard.lowest_format;
  if (founding_ == Founding::kFounded || origin_.number == 0) return;
  // A leader of an older version reports no founding, but whom it has heard.
  const bool is_founded = leaders == Founding::kUnknown
                              ? has_heard_all(node)
                              : leaders == Founding::kFounded;
  founding_ = is_founded ? Founding::kFounded : Founding::kWaiting;
}

// A new leader may have missed the founding. But a majority knows of it, and
// this leader commits nothing without hearing from one of those nodes.
void Guard::note_followers_founding(const Letter& result) {
  const Founding followers = founding_of(result);
  if (followers == Founding::kFounded && founding_ != Founding::kFounded) {
    founding_ = Founding::kFounded;
    lowest_format_ = result.guard.lowest_format;
  }
  if (informed_ && followers != Founding::kWaiting) {
    informed_->insert(result.from);
  }
}

bool Guard::note_founders(const RaftNode& leader) {
  std::uint32_t lowest = options_.format;
  for (const auto& [id, index] : stored_) {
    if (is_in_lowest_format(id)) lowest = std::min(lowest, format_of(id));
  }
  lowest_format_ = lowest;
  const bool is_news = founding_ != Founding::kFounded && has_heard_all(leader);
  if (is_news) {
    founding_ = Founding::kFounded;
    informed_ = std::set{options_.id};
  } else if (founding_ == Founding::kUnknown && origin_.number != 0) {
    founding_ = Founding::kWaiting;
  }
  const Configuration& latest = leader.log().configuration();
  if (informed_ && latest.quorum().is_majority(*informed_)) informed_.reset();
  return is_news;
}

// An operator may remove a founder that will never come. That counts once the
// change is committed.
bool Guard::has_heard_all(const RaftNode& node) const {
  const Configuration& latest = node.log().configuration();
  return origin_.is_final && !latest.members.empty() &&
         latest.index <= node.commit_index() &&
         unheard_member(latest) == kNoNode;
}

bool Guard::awaits_founders(const RaftNode& node) const {
  // If a leader served before a majority knew of the founding, it could crash,
  // and its successor would wait again.
  if (founding_ == Founding::kFounded) {
    return informed_ && node.role() == Role::kLeader;
  }
  // A log that has committed entries, but no origin, began without a guard.
  return origin_ != Origin() || node.commit_index() == 0;
}

}  // namespace raft
