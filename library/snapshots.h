// The snapshot files of a Disk. Each has two records (common/journal/record.h):
// the configuration, and the whole state. Followers of any release read them.
//
// Disk errors are thrown: see fail() in file_stand_ins.h. Any thread may call
// the functions. A snapshot is identified by `last`, the index of its last
// entry.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "common/files/files.h"
#include "disk.h"

namespace raft {

class Disk::Snapshots {
 public:
  struct Content {
    Configuration configuration = {};
    std::string state = {};
  };

  explicit Snapshots(Directory& directory) : directory_(directory) {}

  std::string path_of(Index last) const;

  void write(const SnapshotLabel& label, std::string_view state);

  // Returns nothing if the file is missing or damaged.
  std::optional<Content> read(Index last);

  // Fills `chunk` with data from the file. Returns false if the file can't be
  // sent. It then counts as damaged, unless a compaction has deleted it. Throws
  // nothing.
  bool fill(NodeId to, InstallSnapshot& chunk, std::size_t bytes_max);

  // Call this before the compaction deletes files, so that fill() does not take
  // them for damaged.
  void note_compaction(const Compaction& compaction);

  // True if fill() has found a damaged file since restart_transfers().
  bool has_damage() const;

  // Makes `node` send its latest snapshot to the followers that wait for a
  // damaged one.
  void restart_transfers(RaftNode& node);

 private:
  // Why a snapshot file can't be sent. A read error may be transient, so fill()
  // tries such a file again.
  enum class Damage { kReadError, kContent };

  std::unique_ptr<File> open(Index last);  // null if there is no such file
  bool read_chunk(NodeId to, InstallSnapshot& chunk, std::size_t bytes_max);

  Directory& directory_;
  std::mutex write_mutex_;  // allows one write() at a time
  mutable std::mutex mutex_;  // guards the members below
  Compaction compaction_;  // the latest compaction
  // The snapshot that was last sent to its end, for each follower.
  std::map<NodeId, Index> sent_whole_;
  std::map<Index, Damage> damaged_;
};

}  // namespace raft
