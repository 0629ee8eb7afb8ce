// How an aimed run uses an opening of openings.h.
#include "tests/sim/run/invariants_require.h"
#include "tests/sim/run/sim.h"

namespace raft {
namespace {

// An opening gets several elections, because the candidate's term may be
// behind, and a message may be lost.
constexpr std::uint64_t kElectionsMax = 4;

// Returns the time for one election: two round trips, each with a write.
Microseconds election_time(const FaultPlan& plan) {
  return 4 *
         (plan.network.delay_max + plan.disk_delay_max + plan.wake_delay_max);
}

// Whether the server might refuse a vote that its disk would grant.
bool knows_more_than_its_disk(const SimServer& server) {
  return server.is_running() &&
         (leads(server) || server.is_writing() ||
          ballot_of(server.node()) != server.durable().ballot ||
          server.last_index() != server.durable().entries.size());
}

}  // namespace

Elector Sim::elector_of(const SimServer& server) const {
  const Durable& disk = server.durable();
  const std::vector<Entry>& committed = invariants_.committed();
  Elector elector{.id = server.id(),
                  .ballot = disk.ballot,
                  .has_all_committed = committed.empty() ||
                                       has_stored(server, committed.back())};
  if (!disk.entries.empty()) {
    elector.last = {.index = disk.entries.back().index,
                    .term = disk.entries.back().term};
  }
  if (server.is_running()) {
    elector.members =
        latest_members(server.node()).value_or(invariants_.members());
  }
  return elector;
}

void Sim::look_for_opening() {
  if (!seeks_opening_) return;
  std::vector<Elector> electors;
  for (const SimServer& server : servers_) {
    electors.push_back(elector_of(server));
  }
  const auto opening = find_opening(electors, invariants_.last_won_term());
  if (!opening) return;
  // A run uses only one opening. A correct variant may leave an opening all the
  // time, and must still meet the other faults.
  seeks_opening_ = false;
  opening_ends_ = schedule_.now() + kElectionsMax * election_time(fault_plan_);
  // Use the opening after the current step, and before any message arrives.
  schedule_.at(0, [this, opening] { use_opening(*opening); });
}

void Sim::use_opening(const Opening& opening) {
  note({.what = "opening", .fields = {{"node", opening.candidate}}});
  std::set<NodeId> others;
  for (const SimServer& server : servers_) {
    if (!opening.voters.contains(server.id())) others.insert(server.id());
  }
  partition(others.empty() ? std::nullopt
                           : std::optional(Partition{.group = others}));
  for (const NodeId id : opening.voters) {
    SimServer& voter = servers_[id - 1];
    if (knows_more_than_its_disk(voter)) {
      crash_now(voter, /*restarts_at_once=*/false);
    }
    condition(voter).paused_until = 0;
    condition(voter).disk_stalled_until = 0;
    start(voter);
  }
  SimServer& candidate = servers_[opening.candidate - 1];
  const auto elect = [this, &candidate] {
    if (!is_calm_ && !leads(candidate)) force_election(candidate);
  };
  for (std::uint64_t i = 0; i < kElectionsMax; ++i) {
    schedule_.at(1 + i * election_time(fault_plan_), elect);
  }
}

}  // namespace raft
