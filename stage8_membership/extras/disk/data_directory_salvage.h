// Turns the readable data of a node that no longer starts into a backup, from
// which a new cluster can be restored. That node's disk may have the only copy.
#pragma once

#include <string>

#include "common/result.h"
#include "disk/snapshot_file.h"

namespace raft {

// Applies the whole log, committed or not, to the snapshot, and warns of gaps.
// Fails if a node uses `directory`, or if nothing is there. Changes no file.
Result<StoredSnapshot> salvage(const std::string& directory);

}  // namespace raft
