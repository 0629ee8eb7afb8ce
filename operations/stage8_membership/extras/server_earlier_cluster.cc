#include "server_earlier_cluster.h"

#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "common/server/stop_signal.h"
#include "disk/data_directory.h"

namespace raft {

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
  const std::string& reason = objection.reason;
  const bool is_local_cluster = std::getenv(kLauncherVariable) != nullptr;
  if (!is_local_cluster || latest.contains(objection.from)) return reason;
  const std::string path =
      path_of({.data_dir = default_data_dir(options.stage)}, objection.from);
  std::error_code error;  // on an error, the directory counts as missing
  if (!std::filesystem::exists(path, error)) return reason;
  // The later sentences are the guard's advice, which is about lost disks.
  const std::string finding = reason.substr(0, reason.find(". "));
  return finding + ". But node " + std::to_string(objection.from) +
         " is no member here, so it probably continues an earlier cluster, "
         "from " +
         path +
         ". To start over, stop all nodes, and delete that directory, and "
         "those of the other nodes that had joined";
}

}  // namespace raft
