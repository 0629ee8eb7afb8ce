#include "data_directory.h"

#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "common/check.h"
#include "common/files/files.h"
#include "common/program/service.h"
#include "common/server/stored_cluster.h"

namespace raft {
namespace {

std::string path_of(const ServerOptions& options, NodeId id) {
  return options.data_dir + "/node-" + std::to_string(id);
}

LogOwner owner_of(const ServerOptions& options, NodeId id) {
  LogOwner owner{.cluster_id = options.cluster.cluster_id, .id = id};
  for (const NodeAddress& node : options.cluster.nodes) {
    owner.members.insert(node.id);
  }
  return owner;
}

// The owner that the log in `directory` must have.
LogOwner owner_in(Directory& directory,
                  const ServerOptions& options,
                  NodeId id) {
  LogOwner owner = owner_of(options, id);
  owner.cluster_id = cluster_id_for(directory, owner.cluster_id);
  return owner;
}

}  // namespace

std::unique_ptr<Storage> open_storage(const ServerOptions& options) {
  const NodeId id = *options.id;
  auto directory = std::make_unique<PosixDirectory>(path_of(options, id));
  const LogOwner owner = owner_in(*directory, options, id);
  auto storage = Storage::open(std::move(directory), owner);
  if (!storage) refuse(storage.error().message);
  return std::move(*storage);
}

void check_data_directories(const ServerOptions& options) {
  for (const NodeAddress& node : options.cluster.nodes) {
    const std::string path = path_of(options, node.id);
    std::error_code error;  // then the node itself will say what is wrong
    if (!std::filesystem::is_directory(path, error)) continue;
    PosixDirectory directory(path);
    const auto checked =
        check_owner(directory, owner_in(directory, options, node.id));
    if (!checked) fatal(checked.error().message);
  }
}

}  // namespace raft
