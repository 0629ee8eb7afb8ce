// Finds out which cluster a data directory belongs to.
//
// Usually the options name the cluster. A *built-in* cluster is one that runs
// without --cluster FILE. After a restore from a backup, only its data
// directories know its id: see server_restore.h.
#pragma once

#include <string>
#include <string_view>

#include "common/files/files.h"
#include "common/server/server_options.h"
#include "disk/log_owner.h"

namespace raft {

// Whether the id is that of a built-in cluster, or of a restored built-in one.
bool is_built_in(const std::string& cluster_id);
bool is_restored_built_in(const std::string& cluster_id);

// Extracts ID from "node 1 of cluster ID", the text in a log file's header.
std::string cluster_id_in(std::string_view identity);

// The id of the cluster whose log is in `directory`; empty without a log.
std::string stored_cluster_id(Directory& directory);

// Returns the node and cluster that the log in `directory` must belong to.
LogOwner owner_in(Directory& directory,
                  const ServerOptions& options,
                  NodeId id);

}  // namespace raft
