// A backup of a node that has no majority.
#pragma once

#include "raft/raft_node.h"
#include "store/kv_store.h"

namespace raft {

// What `applied` will hold if all of the node's log becomes committed.
// REQUIRES: `applied` has the effect of the entries that the node has applied.
KvSnapshot snapshot_of_log(KvStore& applied, const RaftNode& node);

}  // namespace raft
