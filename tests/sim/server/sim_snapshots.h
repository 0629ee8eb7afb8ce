// What a simulated server does with snapshots, as the real one does it: a
// worker writes the replica's own to the disk and reads the leader's, one at a
// time, while the replica goes on.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tests/sim/parts/sim_disk.h"
#include "tests/sim/server/sim_core.h"
#include "tests/sim/server/store_text.h"

namespace raft {

// What the worker has done.
struct SnapshotWork {
  Index last_index = 0;
  Term last_term = 0;
  bool is_received = false;  // from the leader
  std::string file = {};  // empty if there is none, or none that is of use
  Event event = {};  // that tells the replica
};

// The disk, if there is one, changes a bit of the leader's snapshot before.
using SnapshotJob = std::function<SnapshotWork(SimDisk* damaged)>;

// Puts what the snapshot at the log's base holds into the store. What is wrong
// with the snapshot, or an empty text.
std::string restore(Replica& replica, Storage& storage);

// What the worker is to do after a run of the replica, which must outlive that.
std::vector<SnapshotJob> take_jobs(const Replica& replica,
                                   const ReplicaOutput& output,
                                   Storage& storage);

// The last entry of the leader's snapshot, if that has replaced the store in
// this run. 0: it has not.
EntryId installed_by(const ReplicaOutput& output, const RaftNode& node);

// Fills in what a message carries of a snapshot. False if that is gone.
bool fill(Storage& storage, std::size_t bytes_max, Letter& envelope);

// Adds an operator's wish for a backup of all that is applied. `done` gets what
// is wrong with the answer, or an empty text.
void add_backup(std::vector<Event>& events,
                const Replica& replica,
                std::function<void(std::string)> done);

Index snapshot_index_of(const RaftNode& node);  // 0: there is none

// Values, sessions and index, as text. Empty in a stage without snapshots.
StoreText state_of(const Replica& replica);
#if RAFT_HAS_SNAPSHOTS
StoreText state_of(const KvSnapshot& snapshot);
#endif

// The same of a store in which the next entry is carried out before.
StoreText state_after(const Entry& entry, KvStore& store);

}  // namespace raft
