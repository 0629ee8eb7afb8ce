// Startup steps for operators, on top of disk/data_directory.h: restoring a
// backup, and checking the data directories.
#pragma once

#include <memory>

#include "common/server/server_options.h"
#include "disk/storage.h"

namespace raft {

// Opens the node's log, after restoring the backup if `options` name one. Ends
// the process if the disk is another machine's or has lost data, or if the
// directory is not empty and a backup is to be restored.
std::unique_ptr<Storage> open_for_operators(const ServerOptions& options);

// Checks the backup, and each local node's directory, before any node starts.
void check_for_operators(const ServerOptions& options);

// Whether the node has begun to keep data in its directory.
bool has_stored_data(const ServerOptions& options);

}  // namespace raft
