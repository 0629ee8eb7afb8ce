// Creates a new cluster from a backup (--restore FILE).
//
// A restored cluster has another id than the one in the backup. Nodes with
// different cluster ids reject each other's messages. So a node of the old
// cluster can't join the new one, whose log has another history.
//
// With --cluster FILE the operator chooses the new id. The built-in cluster
// always has the id "local", so a restored one gets another id from the backup:
// "local-" and its checksum. Nodes that were restored from different backups
// reject each other, too. Only the data directory remembers this id, and a
// later start without --restore takes it from there. So a node that has lost
// its directory must be restored from the same backup.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// Writes the backup as the node's snapshot, and begins a log after it. If the
// data directory is not new (directory_state.h), ends the process, or does
// nothing if the option is in the config file.
void restore(const ServerOptions& options);

// Ends the process unless every node of a local cluster can restore the backup
// that the options name, if any.
void check_restorable(const ServerOptions& options);

}  // namespace raft
