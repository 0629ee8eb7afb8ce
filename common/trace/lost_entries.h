// Warns of a follower that has lost entries which it had acknowledged, as after
// a start with the wrong data directory. Raft assumes that this never happens,
// so the leader does not send these entries again, and the follower rejects
// each AppendEntries from then on.
//
// Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "common/node_id.h"

namespace raft {

// What a sentence or an advice depends on. tools/stages.bzl defines both.
struct StageFeatures {
  bool has_elections = false;
  bool has_members = false;
};

class LostEntries {
 public:
  // An AppendEntriesResult without success.
  struct Rejection {
    std::uint64_t term = 0;
    std::uint64_t match_index = 0;  // no later entry of the follower can match
    bool operator==(const Rejection&) const = default;
  };

  // A rejection may arrive late, after a success. But a leader has at most two
  // calls to a follower under way, so a third one is not late.
  static constexpr int kRejectionsAtLeader = 3;

  // A leader that repairs a log needs the same rejection only once. With the
  // usual heartbeat, these take a second.
  static constexpr int kRejectionsAtFollower = 20;

  LostEntries(NodeId self, StageFeatures features)
      : self_(self), features_(features) {}

  // On a leader, whose matchIndex for the follower is `acknowledged`.
  void note_rejection_by(NodeId follower,
                         const Rejection& rejection,
                         std::uint64_t acknowledged);

  // On a follower.
  void note_own_rejection(NodeId leader, const Rejection& rejection);

 private:
  struct Repeats {
    Rejection rejection = {};
    std::uint64_t acknowledged = 0;
    std::uint64_t count = 0;
  };

  std::uint64_t count(NodeId other,
                      const Rejection& rejection,
                      std::uint64_t acknowledged);
  std::string advice(NodeId follower) const;

  const NodeId self_;
  const StageFeatures features_;
  std::map<NodeId, Repeats> repeats_;  // by the other node
};

}  // namespace raft
