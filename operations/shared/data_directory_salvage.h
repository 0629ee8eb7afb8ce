// What can still be read in the directory of a node that does not start, as a
// backup: a new cluster begins with it. Its disk may have the only copy.
#pragma once

#include <string>

#include "common/result.h"
#include "disk/snapshot_file.h"

namespace raft {

// The result holds all of the log, committed or not, and logs what is missing.
// Fails if a node uses `directory`, or if nothing is there. Changes nothing.
Result<StoredSnapshot> salvage(const std::string& directory);

}  // namespace raft
