#include "common/server/stored_cluster.h"

#include "common/cluster/cluster.h"
#include "common/journal/journal.h"

namespace raft {

std::string cluster_id_in(std::string_view identity) {
  constexpr std::string_view kOfCluster = " of cluster ";  // after "node N"
  return std::string(
      identity.substr(identity.find(kOfCluster) + kOfCluster.size()));
}

std::string stored_cluster_id(Directory& directory) {
  std::string cluster_id;
  for (const std::string& name : directory.list()) {
    if (number_of(name) == 0) continue;  // not a log file
    read_first_records(directory, number_of(name), [&](const Record& record) {
      if (record.type != RecordType::kIdentity) return;
      cluster_id = cluster_id_in(record.payload);
    });
  }
  return cluster_id;
}

std::string cluster_id_for(Directory& directory,
                           const std::string& configured) {
  if (configured != kBuiltInClusterId) return configured;
  const std::string stored = stored_cluster_id(directory);
  return stored.starts_with(configured + "-") ? stored : configured;
}

}  // namespace raft
