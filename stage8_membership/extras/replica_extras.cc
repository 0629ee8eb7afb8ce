// Where the features for operators and applications enter a replica's run:
// watches, leases, and the notes of a user's program.
#include <utility>

#include "replica/replica.h"

namespace raft {

void Replica::extras_before_output() {
  leave_to_others();
  if (may_be_outdated()) {  // and nobody can renew a key
    next_second_ = now_ + kSecond;
  } else {
    count_seconds();
  }
  note_progress();
}

// `command` is nothing for an entry of Raft's own.
void Replica::extras_after_entry(const Entry& entry,
                                 const std::optional<Command>& command,
                                 bool has_client) {
  if (command) {
    note_changes(*command, entry.index);
  } else if (entry.term == node_.current_term()) {
    // At a leader's first entry, this node has applied all that earlier leaders
    // have allowed.
    data_limit_.allow(store_.bytes());
  }
  if (has_client || entry.index == note_index_) {
    expect_requests(entry, command && command->key.empty());
  }
}

void Replica::extras_after_output() {
  if (node_.role() != Role::kLeader) note_index_ = 0;
  update_unheard_member();
  if (is_removed_) end_watches();  // it hears of no further change
  for (WatchDone& done : watches_.take_due(now_)) answer(std::move(done), true);
}

void Replica::handle(Watch watch) {
  const bool is_taken = watches_.add(watch, store_.last_applied(), now_);
  if (!is_taken) answer(std::move(watch.done), false);
}

void Replica::handle(Note note) {
  if (note.term != node_.current_term()) return;
  const auto index = node_.propose(encode({.value = std::move(note.text)}));
  note_index_ = index.value_or(0);
  note_clients_ = note.clients;
  expects_note_ = false;
}

// Tells the next batch what to wait for after this leader's entry. The commands
// for the other machine bring one note, and only that frees their clients. So a
// note shares its round trip with the next commands.
void Replica::expect_requests(const Entry& entry, bool is_for_machine) {
  std::size_t count = 1;
  if (entry.index == note_index_) {
    note_index_ = 0;
    count = note_clients_;
  } else if (is_for_machine && std::exchange(expects_note_, true)) {
    count = 0;
  }
  for (; count > 0; --count) next_batch_.note_answer(now_);
}

void Replica::note_changes(const Command& command, Index index) {
  if (command.operation == Operation::kSecond) next_second_ = now_ + kSecond;
  for (const std::string& key : store_.changed_keys()) {
    watches_.note_change(key, index);
  }
}

}  // namespace raft
