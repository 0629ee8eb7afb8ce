// Writes that a leader refuses although Raft would accept them: the cluster
// is not yet open, a member is too old for the command, or the store is full.
#include <algorithm>
#include <chrono>

#include "replica/replica.h"

namespace raft {
namespace {

constexpr std::chrono::milliseconds kFoundersPatience(500);

}  // namespace

GuardedOptions Extras::with_format(GuardedOptions options) {
  options.format = kFormat;
  return options;
}

std::uint64_t Extras::data_bytes_max() const {
  return std::min(data_limit_.bytes_max, node_.common_data_bytes_max());
}

void Extras::update_founders_due() {
  if (node_.leader() == kNoNode) {
    founders_due_.reset();
  } else if (!founders_due_) {
    founders_due_ = now_ + kFoundersPatience;
  }
}

TimePoint Extras::next_batch_min() const {
  const bool has_leader = node_.leader() != kNoNode && !replica_.lacks_quorum_;
  if (!has_leader || !is_opening()) return TimePoint::min();
  return founders_due_.value_or(now_ + kFoundersPatience);
}

bool Extras::is_founder_late() const {
  return node_.awaits_founders() && founders_due_ && now_ >= *founders_due_;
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
  if (node_.role() != Role::kLeader) return {};
  if (node_.awaits_founders()) return WriteStatus::kUnheardMember;
  if (is_opening()) return WriteStatus::kUnavailable;
  if (format_of(command) > usable_format()) return WriteStatus::kOldMember;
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
