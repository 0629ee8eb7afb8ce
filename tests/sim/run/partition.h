// A network partition of an aimed run. Unlike a cut of SimNetwork, it also
// stops the messages that are on their way, it may stop only some kinds of
// messages, and it may hold them for later.
#pragma once

#include <cstdint>
#include <set>

#include "common/node_id.h"
#include "tests/support/letter.h"

namespace raft {

struct Partition {
  enum class Direction { kBoth, kOutward, kInward };
  enum class Traffic { kAll, kEntries, kResponses };

  std::set<NodeId> group = {};  // the nodes on one side
  Direction direction = Direction::kBoth;  // seen from the group
  Traffic traffic = Traffic::kAll;  // the messages that the partition stops
  bool holds = false;  // whether stopped messages are held, and not dropped

  bool stops(const Letter& letter) const;
};

// Returns a group of `node` and random others of the ids 1 to `nodes`, which
// are added until the group has `size` members.
std::set<NodeId> draw_group(NodeId node,
                            NodeId nodes,
                            std::size_t size,
                            std::uint64_t seed);

// A partition whose group has `node`, and at most half of all `nodes`.
// `pattern_seed` decides what it stops, and `seed` who else is in the group.
Partition draw_partition(NodeId node,
                         NodeId nodes,
                         std::uint64_t pattern_seed,
                         std::uint64_t seed);

}  // namespace raft
