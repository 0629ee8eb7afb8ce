// The durable log, with term and vote in it: a node tells others only what is
// stored here.
//
// It is a journal, whose records log_record.h describes. The first ones of each
// file say whose log it is, where it begins, and the term and vote. So no file
// needs an older one to be understood.
//
// The log begins anew after a snapshot: in a new file, with all entries that
// the snapshot does not replace. Older files are deleted. If the node crashes
// before the new file's first records are durable, it restarts from the old log
// and its snapshot.
//
// A batch is term and vote, if they have changed, and entries. It ends with a
// sync marker. An entry replaces the earlier one with the same index, and all
// entries after that one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/files/files.h"
#include "common/journal/journal.h"
#include "common/result.h"
#include "log_owner.h"
#include "raft/raft_log.h"
#include "recovery.h"

namespace raft {

class Storage : public Journal {
 public:
  // Recovers what `directory` holds, or founds an empty log in it. Fails, with
  // nothing changed, when the log has another owner or is corrupt. `file_bytes`
  // is the size of a new file.
  static Result<std::unique_ptr<Storage>> open(
      std::unique_ptr<Directory> directory,
      const LogOwner& owner,
      std::uint64_t file_bytes = 16 * 1024 * 1024);

  // Moves out what was recovered. To be called once.
  PersistentState take_state() { return std::move(state_); }

  // Deletes the files that a crash has left beside the recovered log. If its
  // snapshot is damaged, they may hold the only copy of the data.
  // REQUIRES: that snapshot has been loaded, and nothing has been stored since.
  void remove_obsolete_files() {
    raft::remove_obsolete_files(*directory_, files_);
  }

  // Makes `hard_state`, if there is one, and `entries` durable before it
  // returns, after deleting any stored entry at or past the first: one write,
  // one sync. REQUIRES: no entry is of a later term than the last hard state.
  void append(const std::optional<HardState>& hard_state,
              const std::vector<Entry>& entries);

  // Stores a chunk of the leader's snapshot, durable before this returns. With
  // the last one the file gets its name.
  void store(const SnapshotChunk& chunk);

  // False if the disk has no room for such a new log beside the old one, and
  // the old one can go on: by append(), with the entries that are not stored
  // yet.
  bool has_room_for(const Compaction& compaction,
                    const std::vector<Entry>& entries);

  // The same as append(), but the log begins anew after the snapshot that
  // `compaction` names. Deletes what is no longer needed.
  // REQUIRES: the snapshot is stored, and `entries` are all that follow it.
  void compact(const Compaction& compaction,
               const std::optional<HardState>& hard_state,
               const std::vector<Entry>& entries);

  // For snapshots. Any thread may use it.
  Directory& directory() { return *directory_; }
  const LogOwner& owner() const { return owner_; }

 private:
  Storage(std::unique_ptr<Directory> directory,
          const LogOwner& owner,
          std::uint64_t file_bytes,
          Recovered recovered);

  void start_file(std::uint64_t number,
                  std::size_t bytes_min,
                  const std::vector<Entry>& entries = {});

  const LogOwner owner_;

  PersistentState state_;  // what was recovered
  const LogFiles files_;  // in which it was
  EntryId base_;  // of the log
  HardState hard_state_;  // the last one that was stored
  const std::string origin_;  // see log_record.h
};

}  // namespace raft
