// The disk writes of a GuardedNode: Raft's state, plus that of the guard, which
// protects a cluster from its operators' mistakes (raft_guard.h).
#pragma once

#include <optional>
#include <vector>

#include "../../../stage7_compaction/raft/raft_output.h"
#include "letter.h"

namespace raft {

// The guard's persistent state. It is stored after Raft's term and vote.
struct GuardMemory {
  Origin origin = {};
  bool operator==(const GuardMemory&) const = default;
};

// Raft's Write, plus the guard's state. Write explains the order of the fields.
struct GuardedWrite {
  std::optional<SnapshotChunk> chunk = {};
  std::optional<HardState> hard_state = {};
  std::optional<Compaction> compaction = {};
  std::vector<Entry> entries = {};
  std::vector<Letter> messages = {};
  std::optional<GuardMemory> memory = {};  // if set, so is `hard_state`
};

}  // namespace raft
