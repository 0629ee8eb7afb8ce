// The features beside Raft that take part in a replica's run: watches, leases,
// the notes of a user's program, stalls, and limits on writes.
//
// An Extras owns the state of these features, and its Replica calls the hooks
// below. As the replica's friend, it reads the store, proposes entries,
// responds to its own clients, and tells the next batch what to wait for.
//
// Not thread-safe: it belongs to its Replica.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "common/deadline.h"
#include "common/store/data_limit.h"
#include "common/store/watches.h"
#include "guard/guarded_node.h"
#include "replica/pending_writes.h"
#include "store/kv_store.h"

namespace raft {

// Leases are counted in these.
inline constexpr std::chrono::seconds kSecond(1);

// What the other state machine tells its replicas through the log. It counts
// only from the leader of `term`, and no limit for clients holds it back.
struct Note {
  std::string text = {};
  Term term = 0;
  std::size_t clients = 0;  // that are answered when it is committed
};

class Replica;

class Extras {
 public:
  // `replica` outlives this.
  Extras(Replica& replica, DataLimit data_limit);

  // The node's options, with the format of the commands that the store knows.
  static GuardedOptions with_format(GuardedOptions options);

  // The steps of a run, in their order. `command` is nothing for an entry of
  // Raft's own.
  void handle(Watch watch);
  void handle(Note note);
  void before_output();
  void after_entry(const Entry& entry,
                   const std::optional<Command>& command,
                   bool has_client);
  void after_output();

  // Responds to all watches: the store was replaced, or the server stops.
  void end_watches() { watches_.restart(store_.last_applied()); }

  // Why this node must not append the command; nothing if it may.
  std::optional<WriteStatus> refusal_of(const Command& command) const;

  // Whether the command's client also waits for a note, after the command: a
  // command without a key is for the user's program. Never for a put.
  static bool awaits_note(const std::optional<Command>& command) {
    return command && command->key.empty();
  }

  // False while this leader's note is not committed.
  bool is_batch_done() const { return note_index_ == 0; }

  // When the replica must run again, if no event comes before.
  TimePoint next_run() const { return next_second_; }

  bool prevents_service() const { return may_be_outdated() || is_stalled(); }

  // The number of watches.
  std::size_t waiting_clients() const { return watches_.waiting(); }

  // Whether nothing was committed for ten seconds, though somebody writes. Then
  // this cluster serves nobody, whatever its heartbeats say.
  bool is_stalled() const;

  // A member that has never answered, and may have data that the others have
  // lost. kNoNode if there is none.
  NodeId unheard_member() const { return unheard_member_; }

  // True if the others began with a backup. Then all that they have may be what
  // was true at that time, and this node neither reads nor writes.
  bool may_be_outdated() const;

  // What the leader allows, all members must store.
  std::uint64_t data_bytes_max() const;

 private:
  // replica_extras.cc: leases, watches and notes.
  void count_seconds();
  void note_changes(const Command& command, Index index);
  void expect_requests(const Entry& entry, bool is_for_machine);

  // replica_stall.cc: a leader that is of no use.
  void note_progress();
  void leave_to_others();

  // replica_refusals.cc: writes that a leader refuses.
  void update_unheard_member();

  Replica& replica_;  // which owns the next four
  GuardedNode& node_;
  const KvStore& store_;
  const PendingWrites& pending_writes_;
  const TimePoint& now_;

  Watches watches_;
  TimePoint next_second_ = {};  // max: one is not committed yet
  Index note_index_ = 0;  // of this leader's note, until it is committed
  std::size_t note_clients_ = 0;
  bool expects_note_ = false;
  Index committed_ = 0;  // in the last run
  TimePoint progress_at_ = {};  // of a leader: no entry waited, or one less
  TimePoint next_leave_ = {};  // to other nodes, while a write is stuck
  DataLimit data_limit_;
  NodeId unheard_member_ = kNoNode;
};

}  // namespace raft
