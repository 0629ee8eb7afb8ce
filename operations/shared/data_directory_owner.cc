#include "data_directory_owner.h"

#include <utility>

#include "common/cluster/cluster.h"
#include "disk/data_directory.h"
#include "disk/log_files.h"

namespace raft {

bool is_built_in(const std::string& cluster_id) {
  return cluster_id == kBuiltInClusterId;
}

bool is_restored_built_in(const std::string& cluster_id) {
  return cluster_id.starts_with(std::string(kBuiltInClusterId) + "-");
}

std::string cluster_id_in(std::string_view identity) {
  constexpr std::string_view kOfCluster = " of cluster ";  // after "node N"
  return std::string(
      identity.substr(identity.find(kOfCluster) + kOfCluster.size()));
}

std::string stored_cluster_id(Directory& directory) {
  std::string cluster_id;
  for (const std::string& name : directory.list()) {
    if (number_of(name) == 0) continue;  // not a log file
    const FileHeader header = read_header(directory, number_of(name));
    if (header.identity.empty()) continue;
    cluster_id = cluster_id_in(header.identity);
  }
  return cluster_id;
}

LogOwner owner_in(Directory& directory,
                  const ServerOptions& options,
                  NodeId id) {
  LogOwner owner = owner_of(options, id);
  std::string stored_id = stored_cluster_id(directory);
  if (is_built_in(owner.cluster_id) && is_restored_built_in(stored_id)) {
    owner.cluster_id = std::move(stored_id);  // no option names this id
  }
  return owner;
}

}  // namespace raft
