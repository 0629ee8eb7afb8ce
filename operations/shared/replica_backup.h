// Takes a backup with --stale: of a node that can't reach a majority.
#pragma once

#include "raft/raft_node.h"
#include "store/kv_store.h"

namespace raft {

// Returns the state that `applied` would have after the node's whole log.
// REQUIRES: `applied` has the effect of the entries that the node has applied.
KvSnapshot snapshot_of_log(KvStore& applied, const RaftNode& node);

}  // namespace raft
