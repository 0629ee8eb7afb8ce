// Which files of a data directory count.
//
// After a snapshot (§7), the log begins in a new file, which names the
// snapshot's last entry. Older files are not needed then. After a crash some of
// them may still be there.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/files/files.h"
#include "common/result.h"
#include "raft/raft_log.h"

namespace raft {

struct LogFiles {
  // The log is in the files [first, end), by their numbers.
  std::uint64_t first = 1;
  std::uint64_t end = 1;
  EntryId base = {};  // of the log, and the last entry of its snapshot
  std::optional<Configuration> configuration = {};  // as of the base
};

// What the first records of a log file say, up to its first sync marker.
struct FileHeader {
  std::optional<EntryId> base = {};  // of the log; nothing if damage hides it
  // As of the base; nothing in a log whose members were fixed.
  std::optional<Configuration> configuration = {};
  bool is_unfinished = false;  // they never came to be durable
};

FileHeader read_header(Directory& directory, std::uint64_t number);

// Fails when a file is missing or truncated, or when there is one that the
// directory of a node never has. Changes nothing.
Result<LogFiles> find_log_files(Directory& directory);

// To the end of an error about a damaged file: salvage() reads the others.
std::string advice_on_last_copy(const std::string& directory);

// Deletes what the snapshot has replaced, and snapshots that never counted.
// REQUIRES: the log's files are durable.
void remove_obsolete_files(Directory& directory, const LogFiles& log);

}  // namespace raft
