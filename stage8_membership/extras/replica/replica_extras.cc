// The hooks that Replica::run() calls, and the code for leases, watches and
// notes. replica_extras.h explains these terms.
#include <algorithm>
#include <utility>

#include "replica/replica.h"

namespace raft {

Extras::Extras(Replica& replica, DataLimit data_limit)
    : replica_(replica),
      node_(replica.node_),
      store_(replica.store_),
      pending_writes_(replica.pending_writes_),
      now_(replica.now_),
      kept_lists_(replica.store_),
      data_limit_(data_limit) {}

void Extras::before_output() {
  leave_to_others();
  update_founders_due();
  propose_clock();
  // Nobody can renew a backup's leases while the cluster awaits its founders.
  // Pause the leases' clock meanwhile.
  if (node_.awaits_founders()) {
    next_second_ = now_ + kSecond;
  } else {
    count_seconds();
  }
  note_progress();  // to detect a leader that commits nothing
}

void Extras::after_entry(const Entry& entry,
                         const std::optional<Command>& command,
                         bool has_client) {
  if (command) {
    note_changes(*command, entry.index);
  } else if (entry.term == node_.current_term()) {
    // At this term's first entry, the store has all that earlier leaders have
    // accepted. If that exceeds a default limit, allow() raises the limit.
    data_limit_.allow(store_.bytes());
  }
  expect_requests(entry, has_client && awaits_note(command));
}

void Extras::after_output() {
  if (node_.role() != Role::kLeader) note_index_ = 0;
  if (replica_.is_removed()) end_watches();  // it will see no more changes
  for (EndedWatch& watch : watches_.take_due(now_)) {
    replica_.answer(std::move(watch.done), watch.end);
  }
}

TimePoint Extras::next_run() const {
  return owes_clock() ? std::min(next_second_, now_ + kTick) : next_second_;
}

void Extras::handle(Watch watch) {
  watch.changed_after = store_.offsets().log_index(watch.changed_after);
  const bool is_taken = watches_.add(watch, store_.last_applied(), now_);
  if (!is_taken) replica_.answer(std::move(watch.done), WatchEnd::kRefused);
}

void Extras::handle(Note note) {
  if (note.term != node_.current_term()) return;
  const auto index = node_.propose(encode({.value = std::move(note.text)}));
  note_index_ = index.value_or(0);
  note_clients_ = note.clients;
  expects_note_ = false;
}

// Tells the next batch of writes how many requests to wait for after `entry`.
// Commands for a user's program cause one note, and their clients send again
// only after it. So notes and commands share round trips.
void Extras::expect_requests(const Entry& entry, bool is_for_machine) {
  std::size_t count = 0;
  if (entry.index == note_index_) {
    note_index_ = 0;
    count = note_clients_;
  } else if (is_for_machine && !std::exchange(expects_note_, true)) {
    count = 1;
  }
  for (; count > 0; --count) replica_.next_batch_.note_answer(now_);
}

void Extras::note_changes(const Command& command, Index index) {
  if (command.operation == Operation::kSecond) next_second_ = now_ + kSecond;
  // A stale poll may be waiting with an index of the cluster before the
  // restore.
  if (command.operation == Operation::kClock) end_watches();
  for (const std::string& key : store_.changed_keys()) {
    watches_.note_change(key, index);
  }
}

// A key with a lease expires after its TTL. All nodes must remove it at the
// same entry, so the leader appends one entry per second. The next second
// begins when the previous one is committed. So time stands still while no
// owner could renew its lease: without a leader, or while disks are stuck.
void Extras::count_seconds() {
  // A new leader counts only after it has applied an entry of its own term,
  // because its log may still hold an unapplied kSecond of its predecessor.
  const bool is_settled =
      node_.role() == Role::kLeader &&
      node_.log().term_at(node_.last_applied()) == node_.current_term();
  const bool must_count = is_settled && store_.keys_with_ttl() > 0;
  // A leader that was paused waits another second, so that it reads the lease
  // renewals in its sockets first.
  const bool is_late = next_second_ < now_ - kSecond;
  if (!must_count || is_late) next_second_ = now_ + kSecond;
  if (now_ < next_second_) return;
  // If a client's write would be rejected now, try again at the next tick.
  const bool is_in_log =
      !pending_writes_.is_full() &&
      node_.propose(encode({.operation = Operation::kSecond}));
  next_second_ = is_in_log ? TimePoint::max() : now_ + kTick;
}

}  // namespace raft
