#include "operations/shared/server_storage.h"

#include <filesystem>
#include <string>
#include <system_error>

#include "common/check.h"
#include "common/guard/foreign_disk.h"
#include "disk/data_directory.h"
#include "operations/shared/data_directory_owner.h"
#include "operations/shared/server_restore.h"

namespace raft {
namespace {

// Ends the process if only a minority of a local cluster was restored.
void check_restored_majority(const ServerOptions& options) {
  std::size_t nodes_with_data = 0;
  bool has_restored = false;
  for (const NodeAddress& node : options.cluster.nodes) {
    const std::string path = path_of(options, node.id);
    std::error_code error;  // on an error, the node counts as empty
    if (!std::filesystem::is_directory(path, error)) continue;
    PosixDirectory directory(path);
    const std::string cluster_id = stored_cluster_id(directory);
    if (!cluster_id.empty()) ++nodes_with_data;
    has_restored |= is_restored_built_in(cluster_id);
  }
  // The empty nodes would be a majority, and could create a cluster without the
  // backup's data.
  if (has_restored && 2 * nodes_with_data < options.cluster.nodes.size()) {
    fatal("most nodes of the restored cluster have no data in " +
          options.data_dir +
          "; nothing was changed. If --restore was interrupted, delete the "
          "directory, and restore again");
  }
}

}  // namespace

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
