// What a server with a guard stores.
#pragma once

#include <optional>
#include <vector>

#include "../../../stage7_compaction/raft/raft_output.h"
#include "letter.h"

namespace raft {

// What a guard must still know after a restart. It stands on the disk behind
// Raft's term and vote.
struct GuardMemory {
  Origin origin = {};
  bool operator==(const GuardMemory&) const = default;
};

// A Write of Raft, or one of the guard's own. See Write for the order.
struct GuardedWrite {
  std::optional<SnapshotChunk> chunk = {};
  std::optional<HardState> hard_state = {};
  std::optional<Compaction> compaction = {};
  std::vector<Entry> entries = {};
  std::vector<Letter> messages = {};
  std::optional<GuardMemory> memory = {};  // with it, there is a hard state
};

}  // namespace raft
