#include "data_directory_members.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "common/check.h"
#include "common/files/files.h"
#include "common/logging.h"
#include "common/number.h"
#include "common/server/stored_cluster.h"
#include "disk/data_directory.h"

namespace raft {
namespace {

struct StoredLogs {
  std::vector<NodeId> nodes = {};  // the nodes that have a log
  // The most up-to-date log's configuration (§5.4.1); none if all are empty.
  std::optional<Configuration> latest = {};
};

StoredLogs stored_logs(const ServerOptions& options) {
  StoredLogs logs;
  std::pair<Term, Index> last = {};
  std::error_code error;  // on an error, no logs are found
  for (const auto& entry :
       std::filesystem::directory_iterator(options.data_dir, error)) {
    const std::string name = entry.path().filename();  // such as "node-3"
    const NodeId id =
        number_in(name.substr(name.rfind('-') + 1)).value_or(kNoNode);
    if (name != "node-" + std::to_string(id)) continue;
    PosixDirectory directory(entry.path());
    if (stored_cluster_id(directory).empty()) continue;  // it has no log
    logs.nodes.push_back(id);
    const auto found = recover_log(directory, owner_in(directory, options, id));
    if (!found) continue;  // the node itself will say what is wrong
    const RaftLog& log = found->state.log;
    const std::pair its_last(log.last_term(), log.last_index());
    if (its_last <= last) continue;
    last = its_last;
    logs.latest = log.configuration();
  }
  return logs;
}

}  // namespace

void log_other_members(const ServerOptions& options,
                       const Configuration& latest) {
  // The LogOwners only wrap the members for members_of(), which lists the ids.
  const LogOwner stored{.founding = {.members = latest.all()}};
  const LogOwner named{.founding = {.members = options.cluster.nodes}};
  if (stored.founding == named.founding) return;
  log_information(
      "the log, which takes precedence, describes " + members_of(stored) +
      "; the options name " + members_of(named) +
      (members_of(stored) == members_of(named)
           ? " at other addresses. If all have moved there, see --moved-from"
           : ""));
}

void use_stored_members(ServerOptions& options) {
  if (options.data_dir.empty()) return;
  const auto [stored, latest] = stored_logs(options);
  if (!latest) return;
  log_other_members(options, *latest);
  std::vector<NodeAddress> members;
  for (const NodeAddress& member : latest->all()) {
    if (std::ranges::count(stored, member.id) > 0) {
      members.push_back(member);
    } else {
      log_warning("node " + std::to_string(member.id) +
                  " is a member without data in " + options.data_dir +
                  ", so it is not started here. If its data is lost, remove "
                  "it and add a new node");
    }
  }
  if (members.empty()) {
    fatal("none of the members has its data in " + options.data_dir +
          "; nothing was changed. Give another --data-dir");
  }
  // With --join, a node takes the members only from its log. But a log that
  // began with fixed members lacks the founders (index 0), and needs the
  // options.
  options.join = latest->index > 0 || members != options.cluster.nodes;
  options.cluster.leader = members.front().id;
  options.cluster.nodes = std::move(members);
  options.has_stored_addresses = true;  // `cluster` now comes from the logs
}

}  // namespace raft
