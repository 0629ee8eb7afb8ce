// Tells a store that has fallen behind from one that is only busy. A busy store
// always lacks the newest entries, but not those that were due a while ago.
//
//   Backlog backlog(std::chrono::seconds(1));
//   backlog.note_due(args.term, args.leader_commit, now);
//   if (backlog.is_behind(node.last_applied())) ...
//
// Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>

#include "common/deadline.h"

namespace raft {

class Backlog {
 public:
  // A store may take as long as `patience` to apply an entry that is due.
  explicit Backlog(Clock::duration patience) : patience_(patience) {}

  // Notes that the leader of `term` expects the entries up to `index` to be
  // applied. Forgets the notes of other terms, and those that are older than
  // the patience. Call it regularly, also if the index stays the same.
  void note_due(std::uint64_t term, std::uint64_t index, TimePoint now) {
    if (term != term_) notes_.clear();
    term_ = term;
    if (!notes_.empty() && notes_.back().index == index) notes_.pop_back();
    notes_.push_back({.index = index, .time = now});
    while (notes_.front().time < now - patience_) notes_.pop_front();
  }

  // True unless the store has reached the oldest note. So a node that has just
  // started, or has heard nothing for a while, is behind until it has caught
  // up.
  bool is_behind(std::uint64_t last_applied) const {
    return notes_.empty() || last_applied < notes_.front().index;
  }

 private:
  struct DueIndex {
    std::uint64_t index = 0;
    TimePoint time = {};  // when it was last noted
  };

  const Clock::duration patience_;
  std::uint64_t term_ = 0;
  std::deque<DueIndex> notes_;  // the oldest first
};

}  // namespace raft
