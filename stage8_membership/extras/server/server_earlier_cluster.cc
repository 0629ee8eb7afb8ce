#include "server_earlier_cluster.h"

#include <cstdlib>
#include <string_view>

#include "common/server/stop_signal.h"
#include "disk/data_directory.h"

namespace raft {
namespace {

bool has_temporary_data() {
  const char* const value = std::getenv(kTemporaryDataVariable);
  return value != nullptr && std::string_view(value) == "1";
}

}  // namespace

std::string rejoin_notice_for(const ServerOptions& options,
                              const Configuration& stored) {
  if (!options.join || stored.members.empty()) return "";
  const NodeId id = *options.id;
  const std::string state = stored.contains(id)
                                ? " is already a member of a cluster"
                                : " already has the log of a cluster";
  return "node " + std::to_string(id) + state +
         ", and continues with its data from an earlier run. To join a new "
         "cluster instead, stop it, and delete " +
         path_of(options, id);
}

std::string explain(const Objection& objection,
                    const ServerOptions& options,
                    const Configuration& latest) {
  if (!has_temporary_data() ||
      objection.kind != Objection::Kind::kOtherCluster ||
      latest.contains(objection.from)) {
    return objection.reason;
  }
  // The guard's own advice is about lost disks.
  return objection.finding +
         ". This cluster is new, in a temporary directory, and node " +
         std::to_string(objection.from) +
         " is no member here. If that node had joined an earlier cluster, it "
         "still has that data, by default in " +
         path_of({.data_dir = default_data_dir(options.stage)},
                 objection.from) +
         ". To start over, stop all nodes, and give each node that joins a new "
         "--data-dir";
}

}  // namespace raft
