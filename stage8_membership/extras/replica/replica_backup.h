// For the client's `snapshot --stale`: backs up a node that has no majority.
#pragma once

#include "raft/raft_node.h"
#include "store/kv_store.h"

namespace raft {

// Returns the store's state after the node's whole log, committed or not.
// REQUIRES: `applied` has the effect of the entries that the node has applied.
KvSnapshot snapshot_of_log(KvStore& applied, const RaftNode& node);

}  // namespace raft
