// The first leaders of a new cluster fail at once: each has stored its first
// entry, and no other server has heard of it. Later they come back, and a
// minority dies for good. Those that are left must elect a leader.
#include "tests/sim/run/sim.h"

namespace raft {

bool Sim::is_to_fail(const SimServer& server) const {
  return leaders_to_fail_ > 0 && server.is_running() &&
         server.node().role() == Role::kLeader;
}

void Sim::fail_leader(SimServer& leader) {
  if (leader.durable().entries.empty()) return;  // its vote was stored just now
  --leaders_to_fail_;
  failed_leaders_.insert(leader.id());
  leader.crash();
}

void Sim::lose_minority(const FaultEvent& event) {
  if (is_calm_) return;
  if (leaders_to_fail_ > 0) {
    return schedule_.at(kSimTick, [this, &event] { lose_minority(event); });
  }
  std::size_t deaths = (servers_.size() - 1) / 2;
  for (std::size_t i = 0; deaths > 0; ++i) {
    SimServer& server = servers_[(event.dice[0] + i) % servers_.size()];
    if (failed_leaders_.contains(server.id())) continue;
    --deaths;
    note({.what = "dies", .fields = {{"node", server.id()}}});
    server.crash();
    server.end_for_good();
    check_step(server);
  }
  for (const NodeId id : std::exchange(failed_leaders_, {})) {
    start(servers_[id - 1]);
  }
}

}  // namespace raft
