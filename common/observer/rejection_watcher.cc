#include "common/observer/rejection_watcher.h"

#include <utility>

#include "replica/replica.h"

namespace raft {
namespace {

using decision::FindsLoss;

// A rejection may be a late one, from before the follower's acknowledgement.
// But only a few calls are under way at a time, and each times out within a
// second. So a streak that reaches both bounds has rejections of later calls.
constexpr std::int64_t kStreakCountMin = 10;
constexpr std::int64_t kStreakTicksMin = 1000 / kTickMs;

FindsLoss::Remedy remedy_for_loss() {
  if (RAFT_HAS_MEMBERS) return FindsLoss::kReplaceMember;
  if (RAFT_HAS_ELECTIONS) return FindsLoss::kElectOtherLeader;
  return FindsLoss::kRestartLeader;
}

}  // namespace

void RejectionWatcher::before(const ObservedNode& node,
                              const NodeInput& input) {
  if (input.is_tick) ++ticks_;
  result_.reset();
  prev_log_index_.reset();
  if (input.envelope == nullptr) return;
  sender_ = input.envelope->from;
  if (const auto* result = input.message<AppendEntriesResult>()) {
    if (result->term == node.current_term()) result_ = *result;
  }
  if (const auto* args = input.message<AppendEntries>()) {
    if (args->term == node.current_term())
      prev_log_index_ = args->prev_log_index;
  }
#if RAFT_HAS_SNAPSHOTS
  // A follower that is getting a snapshot also rejects each heartbeat.
  if (input.message<InstallSnapshot>()) streaks_.erase(sender_);
#endif
}

void RejectionWatcher::after(const ObservedNode& node, Decisions& decisions) {
  if (result_) watch_as_leader(node, decisions);
  if (prev_log_index_) watch_as_follower(node, decisions);
}

void RejectionWatcher::watch_as_leader(const ObservedNode& node,
                                       Decisions& decisions) {
  if (result_->success || !node.progress().contains(sender_)) {
    streaks_.erase(sender_);
    return;
  }
  const Index acknowledged = node.match_index(sender_);
  if (result_->match_index >= acknowledged) return;
  if (!extend_streak(*result_)) return;
  const bool gets_snapshot =
      node.next_index(sender_) < node.log().first_index();
  decisions.push_back(FindsLoss{.follower = sender_,
                                .first = result_->match_index + 1,
                                .last = acknowledged,
                                .remedy = remedy_for_loss(),
                                .gets_snapshot = gets_snapshot});
}

void RejectionWatcher::watch_as_follower(const ObservedNode& node,
                                         Decisions& decisions) {
  const auto* result = node.sent<AppendEntriesResult>();
  if (result == nullptr || sender_ != node.leader()) return;
  if (result->success || result->match_index >= *prev_log_index_) {
    streaks_.erase(sender_);
    return;
  }
  if (!extend_streak(*result)) return;
  decisions.push_back(decision::WaitsForEntry{.index = result->match_index + 1,
                                              .leader = sender_});
}

// Returns true once for each streak, when it is long enough to be reported.
bool RejectionWatcher::extend_streak(const AppendEntriesResult& rejection) {
  Streak& streak = streaks_[sender_];
  if (streak.term != rejection.term ||
      streak.match_index != rejection.match_index) {
    streak = {.term = rejection.term,
              .match_index = rejection.match_index,
              .first_tick = ticks_};
  }
  ++streak.count;
  const bool is_long = streak.count >= kStreakCountMin &&
                       ticks_ - streak.first_tick >= kStreakTicksMin;
  return is_long && !std::exchange(streak.is_reported, true);
}

}  // namespace raft
