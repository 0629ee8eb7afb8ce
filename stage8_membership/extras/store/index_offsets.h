// Converts between the indexes of the log and those that clients see.
//
// Clients use indexes as fencing tokens, so these must rise even across a
// restore. But a backup can't know how far its cluster went on, nor whether it
// was restored before. So a restored cluster's leader commits an entry with its
// clock, in microseconds since 1970, and the clients' indexes go on from there.
// No cluster commits an entry per microsecond, so they never overtake the
// clock. In a cluster that was never restored, both indexes are the same.
//
// A plain value, which is part of the replicated state.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace raft {

using Index = std::uint64_t;  // the index of a log entry

struct IndexOffsets {
  // From the entry `first` on, clients see each index plus `offset`.
  struct Step {
    Index first = 0;
    Index offset = 0;
    bool operator==(const Step&) const = default;
  };

  // One for each restore, the oldest first. The earlier ones remain so that a
  // retry gets the index of its first response.
  std::vector<Step> steps = {};
  bool is_step_due = false;  // the cluster was restored, and has no step yet

  // Applies the entry at `index`, which has a leader's clock. Does nothing
  // unless a step is due, because several leaders may append such an entry.
  void add_step(Index index, std::uint64_t clock_us) {
    if (!is_step_due) return;
    is_step_due = false;
    // Even with a wrong clock, the indexes exceed those of the backup.
    const Index seen = std::max(clock_us, client_index(index));
    steps.push_back({.first = index, .offset = seen - index});
  }

  // Returns what clients see of the log's `index`.
  Index client_index(Index index) const {
    Index offset = 0;
    for (const Step& step : steps) {
      if (step.first <= index) offset = step.offset;
    }
    return index + offset;
  }

  // Returns the log's index for a client's, or 0 if that is from before the
  // latest step: it may then be of a history that this cluster never had.
  Index log_index(Index seen) const {
    if (steps.empty()) return seen;
    const Step& step = steps.back();
    return seen < step.first + step.offset ? 0 : seen - step.offset;
  }

  bool operator==(const IndexOffsets&) const = default;
};

}  // namespace raft
