// The disk writes of a GuardedNode: Raft's state, plus that of the guard, which
// protects a cluster from its operators' mistakes (raft_guard.h).
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "../../../stage8_membership/raft/raft_output.h"
#include "letter.h"

namespace raft {

// The guard's persistent state. It is stored after Raft's term and vote.
struct GuardMemory {
  Origin origin = {};  // tells this cluster's log from any other cluster's
  // For each member, the last committed index that it is known to have stored.
  std::vector<std::pair<NodeId, Index>> stored = {};
  bool operator==(const GuardMemory&) const = default;
};

// Raft's Write, plus the guard's state. `messages` wait until all is durable.
struct GuardedWrite {
  std::optional<SnapshotChunk> chunk = {};  // a part of the leader's snapshot
  std::optional<HardState> hard_state = {};  // the term and the vote
  std::optional<Compaction> compaction = {};  // cuts the log at a snapshot
  std::vector<Entry> entries = {};
  std::vector<Letter> messages = {};  // Raft's, plus the guard's fields
  std::optional<GuardMemory> memory = {};  // if set, so is `hard_state`
};

}  // namespace raft
