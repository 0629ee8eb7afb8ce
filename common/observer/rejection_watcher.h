// The DecisionRecorder's watcher for a follower that does nothing but reject
// AppendEntries, as after a start with the wrong data directory.
//
// Only the leader can know that the follower has lost entries, because only it
// remembers what the follower had acknowledged. The follower knows just that it
// waits, which it also does if its responses get lost.
//
// Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "common/decisions/decision.h"
#include "common/observer/observed_node.h"

namespace raft {

class RejectionWatcher {
 public:
  void before(const ObservedNode& node, const NodeInput& input);
  void after(const ObservedNode& node, Decisions& decisions);

 private:
  // Equal rejections between this node and one other, with no success between
  // them.
  struct Streak {
    Term term = 0;
    Index match_index = 0;
    std::int64_t first_tick = 0;
    std::int64_t count = 0;
    bool is_reported = false;
  };

  void watch_as_leader(const ObservedNode& node, Decisions& decisions);
  void watch_as_follower(const ObservedNode& node, Decisions& decisions);
  bool extend_streak(const AppendEntriesResult& rejection);

  std::int64_t ticks_ = 0;
  std::map<NodeId, Streak> streaks_;  // by the other node

  // The input.
  NodeId sender_ = kNoNode;
  std::optional<AppendEntriesResult> result_;
  std::optional<Index> prev_log_index_;  // of the leader's AppendEntries
};

}  // namespace raft
