// Counts the ticks since a node has last got a request from a current leader.
// It does not trust the node's own timer, which a changed core may get wrong.
//
// Not thread-safe.
#pragma once

#include <cstdint>

#include "common/observer/observed_node.h"

namespace raft {

class LeaderSilence {
 public:
  // To be called before each input.
  void note(const ObservedNode& node, const NodeInput& input) {
    if (input.is_tick) ++ticks_;
    note_request(node, input.message<AppendEntries>());
#if RAFT_HAS_SNAPSHOTS
    note_request(node, input.message<InstallSnapshot>());
#endif
  }

  bool lasts_an_election_timeout(const ObservedNode& node) const {
    return ticks_ >= node.options().election_ticks_min;
  }

 private:
  void note_request(const ObservedNode& node, const auto* request) {
    if (request != nullptr && request->term >= node.current_term()) ticks_ = 0;
  }

  std::int64_t ticks_ = 0;
};

}  // namespace raft
