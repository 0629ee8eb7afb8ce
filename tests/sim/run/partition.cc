#include "tests/sim/run/partition.h"

#include <algorithm>

#include "tests/sim/parts/sim_random.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

bool carries_entries(const Letter& letter) {
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  return args != nullptr && !args->entries.empty();
}

}  // namespace

bool Partition::stops(const Letter& letter) const {
  const bool goes_out = group.contains(letter.from);
  if (goes_out == group.contains(letter.to)) return false;
  if (direction == Direction::kOutward && !goes_out) return false;
  if (direction == Direction::kInward && goes_out) return false;
  if (traffic == Traffic::kEntries) return carries_entries(letter);
  if (traffic == Traffic::kResponses) return !is_request(letter.message);
  return true;
}

std::set<NodeId> draw_group(NodeId node,
                            NodeId nodes,
                            std::size_t size,
                            std::uint64_t seed) {
  Random random({seed});
  std::set<NodeId> group = {node};
  while (group.size() < size) group.insert(1 + random.below(nodes));
  return group;
}

Partition draw_partition(NodeId node,
                         NodeId nodes,
                         std::uint64_t pattern_seed,
                         std::uint64_t seed) {
  Random how({pattern_seed});
  Partition partition{.holds = how.happens(500)};
  if (how.happens(300)) {
    partition.direction = how.happens(500) ? Partition::Direction::kOutward
                                           : Partition::Direction::kInward;
  }
  if (how.happens(300)) {
    partition.traffic = how.happens(500) ? Partition::Traffic::kEntries
                                         : Partition::Traffic::kResponses;
  }
  const std::size_t size = 1 + how.below(std::max<NodeId>(nodes / 2, 1));
  partition.group = draw_group(node, nodes, size, seed);
  return partition;
}

}  // namespace raft
