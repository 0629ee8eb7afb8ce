// Raft promises progress as long as a majority runs (§2). So when the faults of
// some runs end, the largest possible minority goes down, and the clients must
// be served without it.
#include <utility>

#include "tests/sim/run/sim.h"

namespace raft {

void Sim::stop_minority() {
  if (!fault_plan_.keeps_minority_down) return;
  Random random(
      {options_.seed, static_cast<std::uint64_t>(Fault::kMinorityDown)});
  const std::set<NodeId> members = invariants_.members().members;
  while (minority_.size() < (members.size() - 1) / 2) {
    const NodeId id = 1 + random.below(servers_.size());
    const bool is_needed = !RAFT_HAS_ELECTIONS && id == kFixedLeader;
    if (members.contains(id) && !is_needed) minority_.insert(id);
  }
  for (const NodeId id : minority_)
    crash_now(servers_[id - 1], /*restarts_at_once=*/false);
}

// True if no running node uses a configuration that is not committed. While one
// does, Raft itself may need the minority: the only running node with the
// newest log may be a new server, which does not campaign yet.
bool Sim::are_members_settled() const {
#if RAFT_HAS_MEMBERS
  const std::vector<Entry>& committed = invariants_.committed();
  for (const SimServer& server : servers_) {
    if (!server.is_running()) continue;
    const Index index = server.node().log().configuration().index;
    if (index == 0) continue;
    if (index > committed.size() ||
        server.entry_at(index) != committed[index - 1])
      return false;
  }
#endif
  return !invariants_.members().is_joint();
}

void Sim::serve_without_minority(Microseconds time_max) {
  if (minority_.empty()) return;
  const Microseconds end = schedule_.now() + time_max;
  const MemberSets members = invariants_.members();
  while (!clients_.are_done() && are_members_settled() &&
         invariants_.members() == members) {
    if (schedule_.now() >= end) {
      throw Violation{.property = kLessAvailable,
                      .detail = "with only " + node_names(minority_) +
                                " down, a client is still not served " +
                                seconds_in(time_max) +
                                " after the other faults have ended"};
    }
    schedule_.run_until(schedule_.now() + kSimTick);
  }
  for (const NodeId id : std::exchange(minority_, {})) start(servers_[id - 1]);
  clients_.calm_down();  // so they are also served by the whole cluster
}

}  // namespace raft
