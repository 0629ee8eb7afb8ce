// The DecisionRecorder's watcher for the snapshots that a leader sends. It
// reports each transfer once. Not thread-safe.
#pragma once

#include <map>

#include "common/decisions/decision.h"
#include "common/observer/observed_node.h"

namespace raft {

class TransferWatcher {
 public:
  void after(const ObservedNode& node, Decisions& decisions);

 private:
  // For each follower whose transfer is under way, the snapshot's last entry.
  std::map<NodeId, Index> reported_;
};

}  // namespace raft
