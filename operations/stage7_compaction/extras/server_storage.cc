#include "server_storage.h"

#include "common/guard/foreign_disk.h"
#include "disk/data_directory.h"
#include "server_restore.h"

namespace raft {

std::unique_ptr<Storage> open_for_operators(const ServerOptions& options) {
  check_disk(options);
  if (!options.restore_file.empty()) restore(options);
  return open_storage(options);
}

void check_for_operators(const ServerOptions& options) {
  check_restorable(options);
  check_data_directories(options);
  check_restored_majority(options);
}

}  // namespace raft
