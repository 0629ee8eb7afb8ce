// Writes that a leader refuses although Raft would accept them: a member is too
// old for the command or may have missing data, or the store would overflow.
#include <algorithm>

#include "replica/replica.h"

namespace raft {

GuardedOptions Extras::with_format(GuardedOptions options) {
  options.format = kFormat;
  return options;
}

bool Extras::may_be_outdated() const {
  return unheard_member_ != kNoNode && node_.origin().backup != 0;
}

std::uint64_t Extras::data_bytes_max() const {
  return std::min(data_limit_.bytes_max, node_.common_data_bytes_max());
}

// Nodes that have lost their disks may restore the same backup again, so a
// restored cluster waits for all members. A cluster that an older version
// restored is exempt: it has not recorded its predecessors, `former_clusters`.
void Extras::update_unheard_member() {
  unheard_member_ = node_.unheard_member();
  if (may_be_outdated() && store_.former_clusters().empty()) {
    unheard_member_ = kNoNode;
  }
}

std::uint32_t Extras::usable_format() const {
  return std::max(node_.common_format(), store_.format());
}

// Every session has a stamp, so to refuse these commands would stop all clients
// during a rolling upgrade.
void Extras::adapt(Command& command) const {
  if (format_of(command) > usable_format()) command.stamp = kNoStamp;
}

// Only the leader checks, before it appends. Every node must apply every
// committed command, or the replicas would diverge.
std::optional<WriteStatus> Extras::refusal_of(const Command& command) const {
  if (may_be_outdated()) return WriteStatus::kUnheardMember;
  if (node_.role() != Role::kLeader) return {};
  if (format_of(command) > usable_format()) return WriteStatus::kOldMember;
  const bool needs_absence =
      command.operation == Operation::kCas && !command.expected;
  if (needs_absence && unheard_member_ != kNoNode && !store_.get(command.key)) {
    return WriteStatus::kUnheardMember;  // that member may have the key
  }
  // A write fits if it needs no more than the free room plus what it replaces.
  const std::uint64_t room = DataLimit{data_bytes_max()}.room(
      store_.bytes() + pending_writes_.bytes());
  const std::size_t new_bytes = SortedMap::bytes_of(command.key, command.value);
  if (new_bytes <= room || command.operation == Operation::kDelete) return {};
  const auto present = store_.get(command.key);
  const std::size_t old_bytes =
      present ? SortedMap::bytes_of(command.key, *present) : 0;
  if (new_bytes <= room + old_bytes) return {};
  return WriteStatus::kDataFull;
}

}  // namespace raft
