// A replica's features beyond Raft: watches (long polls), leases (keys with a
// TTL), notes, stall detection, and limits on writes. See EXTRAS.md.
//
// An Extras owns their state, and each Replica::run() calls the hooks below. As
// the replica's friend, it reads the store, proposes entries, responds to
// watches, and tells the next batch of writes how many requests to wait for.
//
// Not thread-safe: it belongs to its Replica.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "common/deadline.h"
#include "common/observer/observed_node.h"
#include "data_limit.h"
#include "guard/guarded_node.h"
#include "replica/pending_writes.h"
#include "replica_kept_lists.h"
#include "store/kv_store.h"
#include "watches.h"

namespace raft {

// The unit of leases: the leader appends one Operation::kSecond per kSecond.
inline constexpr std::chrono::seconds kSecond(1);

// A log entry with the responses of a user's own state machine, or "program",
// to commands. Only the leader of `term` appends it; write limits don't apply.
struct Note {
  std::string text = {};
  Term term = 0;
  std::size_t clients = 0;  // how many clients wait for it to be committed
};

class Replica;

class Extras {
 public:
  // `replica` outlives this.
  Extras(Replica& replica, DataLimit data_limit);

  // Returns `options`, with the newest command format that the store supports.
  static GuardedOptions with_format(GuardedOptions options);

  // Replica::run() calls these hooks in this order. `command` is empty for
  // Raft's own entries, such as a no-op.
  void handle(Watch watch);
  void handle(Note note);
  void before_output();
  void after_entry(const Entry& entry,
                   const std::optional<Command>& command,
                   bool has_client);
  void after_output();

  // Responds to all watches: the store was replaced, or the server stops.
  void end_watches() { watches_.restart(store_.last_applied()); }

  // Sets the time for the next run, in microseconds since 1970.
  void set_wall_clock(std::uint64_t now_us) { wall_clock_us_ = now_us; }

  // Whether the cluster is new, and must not serve clients yet: it awaits a
  // founder, or the entry with the clock after a restore.
  bool is_opening() const;

  // Drops the command's stamp while a member may be too old to read it.
  void adapt(Command& command) const;

  // Returns why this node must not append the command, or nothing if it may.
  std::optional<WriteStatus> refusal_of(const Command& command) const;

  // Whether a client's command also waits for a note. Only commands for the
  // user's program do, and among clients' commands only they have no key.
  static bool awaits_note(const std::optional<Command>& command) {
    return command && command->key.empty();
  }

  // Returns false while this leader's latest Note is not committed.
  bool is_batch_done() const { return note_index_ == 0; }

  // Returns when the replica must run again, even if no event arrives.
  TimePoint next_run() const;

  // Any thread may use the result.
  KeptLists& kept_lists() { return kept_lists_; }

  // Returns the number of open watches.
  std::size_t waiting_clients() const { return watches_.waiting(); }

  // Whether entries have waited for ten seconds without a commit, although
  // heartbeats still get through.
  bool is_stalled() const;

  // At a normal start, the last founder responds moments after the first leader
  // is elected. So requests wait until this time, and are refused only then.
  TimePoint next_batch_min() const;

  // Whether the cluster still awaits a founder after that time.
  bool is_founder_late() const;

  // Returns the members' lowest data limit, because each must store all data.
  std::uint64_t data_bytes_max() const;

 private:
  // replica_extras.cc defines these functions, for leases, watches and notes.
  void count_seconds();
  void note_changes(const Command& command, Index index);
  void expect_requests(const Entry& entry, bool is_for_machine);

  // replica_stall.cc defines these functions, for a leader that can't commit,
  // or whose disk hangs.
  void note_progress();  // records the time of the last commit
  void leave_to_others();  // transfers leadership if the disk hangs

  // replica_refusals.cc defines these functions, for a new cluster and for
  // members of an older version.
  void update_founders_due();
  std::uint32_t usable_format() const;

  // replica_restore.cc defines these functions, for a restored cluster.
  bool owes_clock() const;
  void propose_clock();

  Replica& replica_;  // owns the next four members
  ObservedNode& node_;
  const KvStore& store_;
  const PendingWrites& pending_writes_;
  const TimePoint& now_;

  Watches watches_;
  KeptLists kept_lists_;
  // When to propose the next Operation::kSecond; max() while one is pending.
  TimePoint next_second_ = {};
  Index note_index_ = 0;  // this leader's uncommitted note; 0 if none
  std::size_t note_clients_ = 0;  // Note::clients of that note
  bool expects_note_ = false;  // the next batch already waits for a note
  Index committed_ = 0;  // the commit index in the previous run
  TimePoint progress_at_ = {};  // the last time of a commit, or of no backlog
  TimePoint next_leave_ = {};  // the earliest next leadership transfer
  std::uint64_t wall_clock_us_ = 0;
  Term clock_term_ = 0;  // in which this node has appended its clock
  DataLimit data_limit_;
  std::optional<TimePoint> founders_due_;  // set while a leader is known
};

}  // namespace raft
