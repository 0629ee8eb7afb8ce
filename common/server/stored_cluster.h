// Finds out which cluster a data directory belongs to.
//
// Usually the options name the cluster. A *built-in* cluster is one that runs
// without --cluster FILE. After a restore from a backup, only its data
// directories know its id, which is "local-" and a checksum.
#pragma once

#include <string>
#include <string_view>

#include "common/files/files.h"

namespace raft {

// Extracts ID from "node 1 of cluster ID", the text in a log file's header.
std::string cluster_id_in(std::string_view identity);

// The id of the cluster whose log is in `directory`; empty without a log.
std::string stored_cluster_id(Directory& directory);

// Returns the id that the log in `directory` must have: `configured`, unless it
// is the log of a restored built-in cluster.
std::string cluster_id_for(Directory& directory, const std::string& configured);

}  // namespace raft
