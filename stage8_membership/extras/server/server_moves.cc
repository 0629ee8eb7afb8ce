// Supports --moved-from: all members of a cluster have moved to new addresses.
#include <utility>
#include <vector>

#include "extras/disk/data_directory_members.h"
#include "moved_members.h"
#include "server/server.h"

namespace raft {

// Exits if a member still runs at its old address. Prints a line if the options
// name other members than the log.
void Operations::check_members() const {
  const std::vector<NodeAddress> members =
      replica_.node().log().configuration().all();
  check_old_addresses(members, server_.cluster_id());
  if (server_.options().join) return;  // --join needn't name all members
  log_other_members(server_.options(), {.members = after_moves(members)});
}

// On a leader, adds a membership change with the new addresses to `events`, the
// replica's input. Until that change, the log has the old addresses.
void Operations::propose_moves(std::vector<Event>& events) const {
  if (!has_moves()) return;  // none left: end_moves() drops committed moves
  const RaftNode& node = replica_.node();
  const Configuration& latest = node.log().configuration();
  if (latest.is_joint()) return;  // a change is under way
  if (node.commit_index() >= latest.index) end_moves(latest.members);
  std::vector<NodeAddress> members = after_moves(latest.members);
  if (node.role() != Role::kLeader || members == latest.members) return;
  events.emplace_back(MembersRequest{.members = std::move(members),
                                     .config_index = latest.index,
                                     .have_moved = true,
                                     .done = [](ChangeResult) {}});
}

}  // namespace raft
