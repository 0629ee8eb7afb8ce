// The snapshot files of a Disk. Each has two records (common/journal/record.h):
// the configuration, and the whole state. Followers of any release read them.
//
// Errors of the disk are thrown: see fail(). Any thread may call.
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

  // Nothing if the file is missing or damaged.
  std::optional<Content> read(Index last);

  // Gives `chunk` its data. False if the file can't be sent: then it counts as
  // damaged, unless a compaction has deleted it. Throws nothing.
  bool fill(NodeId to, InstallSnapshot& chunk, std::size_t bytes_max);

  // To be called before that compaction deletes files.
  void note(const Compaction& compaction);

  bool has_damage() const;

  // No follower of `node` waits for a damaged file after this.
  void restart_transfers(RaftNode& node);

 private:
  enum class Damage { kReadError, kContent };  // An error may pass.

  std::unique_ptr<File> open(Index last);  // null if there is none
  bool read_chunk(NodeId to, InstallSnapshot& chunk, std::size_t bytes_max);

  Directory& directory_;
  std::mutex write_mutex_;
  mutable std::mutex mutex_;  // for the rest
  Compaction compaction_;  // the last one
  std::map<NodeId, Index> sent_whole_;  // to each follower
  std::map<Index, Damage> damaged_;
};

}  // namespace raft
