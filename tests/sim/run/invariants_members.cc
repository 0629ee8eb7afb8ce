// Who can commit, while the members change (§6).
#include <algorithm>

#include "tests/sim/run/invariants_require.h"

namespace raft {

MemberSets Invariants::first_servers(NodeId count) {
  MemberSets first;
  for (NodeId id = 1; id <= count; ++id) first.members.insert(id);
  return first;
}

bool Invariants::have_majority(const std::set<NodeId>& members,
                               const Entry& entry) const {
  const auto holders = std::count_if(
      servers_.begin(), servers_.end(), [&](const SimServer& server) {
        return members.contains(server.id()) &&
               (has_stored(server, entry) || server.has_lost(entry));
      });
  return 2 * static_cast<std::size_t>(holders) > members.size();
}

// A leader commits what a majority of each set holds, of those in force when it
// counted. It may have appended a configuration since, in the same step.
void Invariants::check_majority(const SimServer& leader,
                                const MemberSets& sets,
                                const Entry& entry) const {
  require(have_majority(sets.members, entry) &&
              (!sets.is_joint() || have_majority(sets.new_members, entry)),
          "a majority of each set holds what is committed (§6)",
          leader,
          "it commits, though too few disks have it, entry",
          entry.index);
}

// Each configuration is committed before the next one enters a log, and two
// sets count in between (Fig. 11).
void Invariants::check_configurations(const SimServer& server,
                                      const Seen& seen) const {
  if (seen.configurations.size() < 2) return;
  const Index last = seen.configurations.back();
  const Index previous = *std::prev(seen.configurations.end(), 2);
  require(previous <= committed_.size(),
          "a configuration is committed before the next one comes (§6)",
          server,
          "its log has another one after that at",
          previous);
  const MemberSets from = *members_in(seen.log[previous - 1]);
  const MemberSets to = *members_in(seen.log[last - 1]);
  const bool is_next = from.is_joint()
                           ? to == MemberSets{.members = from.new_members}
                           : to.is_joint() && to.members == from.members;
  require(is_next,
          "members change by joint consensus (§6, Fig. 11)",
          server,
          "its log goes over to other members at once, at",
          last);
}

}  // namespace raft
