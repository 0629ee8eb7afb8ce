// Writes that a leader refuses, though Raft would take them: another node may
// know better, or the data would become too large.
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

// A restored cluster may be restored a second time, by nodes that have lost
// their disks. Older programs did not wait for all members then, and left
// `former_clusters` empty.
void Extras::update_unheard_member() {
  unheard_member_ = node_.unheard_member();
  if (may_be_outdated() && store_.former_clusters().empty()) {
    unheard_member_ = kNoNode;
  }
}

// A committed command is never refused: all nodes apply what is in the log, so
// they stay the same.
std::optional<WriteStatus> Extras::refusal_of(const Command& command) const {
  if (may_be_outdated()) return WriteStatus::kUnheardMember;
  if (node_.role() != Role::kLeader) return {};
  const std::uint32_t format = std::max(node_.common_format(), store_.format());
  if (format_of(command) > format) return WriteStatus::kOldMember;
  const bool needs_absence =
      command.operation == Operation::kCas && !command.expected;
  if (needs_absence && unheard_member_ != kNoNode && !store_.get(command.key)) {
    return WriteStatus::kUnheardMember;
  }
  const std::uint64_t room = DataLimit{data_bytes_max()}.room(
      store_.bytes() + pending_writes_.bytes());
  const std::size_t after = SortedMap::bytes_of(command.key, command.value);
  if (after <= room || command.operation == Operation::kDelete) return {};
  const auto present = store_.get(command.key);
  const std::size_t before =
      present ? SortedMap::bytes_of(command.key, *present) : 0;
  if (after <= room + before) return {};
  return WriteStatus::kDataFull;
}

}  // namespace raft
