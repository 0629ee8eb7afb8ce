#include "foreign_disk.h"

#include <filesystem>
#include <string>
#include <system_error>

#include "common/files/files.h"
#include "common/journal/record.h"
#include "common/number.h"
#include "common/program/service.h"

namespace raft {
namespace {

// Whether the node `other` belongs to another machine. Nodes of the same
// machine may share a data directory.
bool is_elsewhere(const ServerOptions& options, NodeId other) {
  const auto host_of = [](const NodeAddress& node) {
    return node.peer.substr(0, node.peer.rfind(':'));
  };
  const NodeAddress* node = options.cluster.find(other);
  return is_service() ||
         (node != nullptr &&
          host_of(*node) != host_of(*options.cluster.find(*options.id)));
}

// Returns the owner that the log in `directory` names, such as "node 2 of
// cluster c". Returns "" if there is no log, or if that node is running.
std::string stopped_owner_of(const std::string& directory) {
  std::error_code error;  // on an error, no log is found
  if (is_in_use(directory)) return "";
  for (const std::string& name : files_in(directory, error)) {
    if (number_of(name) == 0) continue;
    const std::string data = readable_part_of(directory + "/" + name);
    const auto first = record_at(data, {.file = number_of(name), .offset = 0});
    if (first) return std::string(first->payload);
  }
  return "";
}

}  // namespace

void check_disk(const ServerOptions& options) {
  const NodeId id = *options.id;
  const std::string own = options.data_dir + "/node-" + std::to_string(id);
  std::error_code error;  // on an error, a directory counts as empty
  if (options.join || !files_in(own, error).empty()) return;
  for (const auto& entry :
       std::filesystem::directory_iterator(options.data_dir, error)) {
    const std::string name = entry.path().filename();
    const NodeId other =
        number_in(name.substr(name.rfind('-') + 1)).value_or(kNoNode);
    if (name != "node-" + std::to_string(other) || other == id ||
        !is_elsewhere(options, other) ||
        stopped_owner_of(entry.path()) != "node " + std::to_string(other) +
                                              " of cluster " +
                                              options.cluster.cluster_id) {
      continue;
    }
    refuse("this machine runs as node " + std::to_string(id) +
           ", and its disk has the data of node " + std::to_string(other) +
           ", in " + entry.path().string() +
           "; nothing was changed. Give this machine that node's id and "
           "address, or move the disk to that node's machine");
  }
}

}  // namespace raft
