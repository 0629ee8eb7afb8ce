// A backup is the file of a snapshot, kept outside any data directory.
#pragma once

#include <string>

#include "common/result.h"
#include "disk/snapshot_file.h"

namespace raft {

// Reads a backup. Fails, naming file and offset, when it is damaged or can't be
// read. Without `is_whole`, it reads only the beginning, which has the index
// and term of the last log entry that the backup covers. Any thread may call.
Result<StoredSnapshot> read_backup(const std::string& file,
                                   bool is_whole = true);

}  // namespace raft
