// Startup steps for operators, on top of disk/data_directory.h: restoring a
// backup, and checking the data directories. Each stage has its own source.
#pragma once

#include <memory>

#include "common/server/server_options.h"
#include "disk/storage.h"

namespace raft {

// As open_storage(), but first restores the backup if `options` name one. Also
// ends the process if the disk is the wrong one, or if the directory is not
// empty and a backup is to be restored.
std::unique_ptr<Storage> open_for_operators(const ServerOptions& options);

// As check_data_directories(), but also checks the backup.
void check_for_operators(const ServerOptions& options);

}  // namespace raft
