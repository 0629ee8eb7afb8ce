// Finds out which cluster a data directory belongs to.
//
// Usually the options name the cluster. But a built-in cluster that was
// restored from a backup has an id that only its data directories know: see
// server_restore.h.
#pragma once

#include <string>
#include <string_view>

#include "common/files/files.h"
#include "common/server/server_options.h"
#include "disk/log_owner.h"

namespace raft {

// Whether this is the id of a cluster without --cluster FILE, or the id that
// such a cluster gets when it is restored.
bool is_built_in(const std::string& cluster_id);
bool is_restored_built_in(const std::string& cluster_id);

// The cluster's id in a text that identity_of() has returned.
std::string cluster_id_in(std::string_view identity);

// The id of the cluster whose log is in `directory`; empty without a log.
std::string stored_cluster_id(Directory& directory);

// The owner that the log in `directory` should have.
LogOwner owner_in(Directory& directory,
                  const ServerOptions& options,
                  NodeId id);

}  // namespace raft
