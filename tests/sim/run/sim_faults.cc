// The faults of the plan, as they happen, and how they end.
#include <algorithm>

#include "tests/sim/run/invariants_require.h"
#include "tests/sim/run/sim.h"
#include "tests/support/logs.h"

namespace raft {
namespace {

constexpr std::uint64_t kBurstMax = 60;

}  // namespace

void Sim::happen(const FaultEvent& event) {
  note({.what = kFaultNames[static_cast<std::size_t>(event.kind)],
        .fields = {{"event", event.number}}});
  if (event.kind == Fault::kCuts) return cut(event);
  if (event.kind == Fault::kBursts) return burst(event);
  if (event.kind == Fault::kProbes) return probe(event.dice[0]);
  if (event.kind == Fault::kGuests) return guests_.add(event.dice[0]);
  if (event.kind == Fault::kEchoes) return echo(event);
  if (event.kind == Fault::kMemberChanges) return change_members(event.dice[1]);
  if (event.kind == Fault::kHandOvers) return hand_over(event.dice[1]);
  if (event.kind == Fault::kOldMajorities) return lose_majority(event);
  if (event.kind == Fault::kNamesakes) return start_copy(event);
  if (event.kind == Fault::kDeadServers) return lose_server(event);
  if (event.kind == Fault::kFirstLeaders) return lose_minority(event);
  if (event.kind == fault_plan_.new_disk) return change_disk(event);
  SimServer& server = victim(event.dice[0]);
  if (!server.is_running()) return;
  note({.what = "hits", .fields = {{"node", server.id()}}});
  switch (event.kind) {
    case Fault::kCrashes:
      return crash(server, event);
    case Fault::kFailedSyncs:
      return server.fail_sync_at(1 + event.dice[1] % 4);
    case Fault::kFullDisks:
      return server.set_bytes_left(event.dice[1] % 4096);
    case Fault::kPauses:
      return pause(server,
                   event.dice[1] % (60 * kSimTick),
                   /*forgets_ticks=*/event.dice[2] % 2 == 0);
    default:
      return jump(server, event);
  }
}

void Sim::cut(const FaultEvent& event) {
  // Every second time, the links heal.
  const auto shape = event.dice[1] % 2 == 0
                         ? CutShape::kNone
                         : static_cast<CutShape>(event.dice[2] % kCutShapes);
  network_.cut(shape, victim(event.dice[0]).id(), event.dice[3]);
  for (const auto& [from, to] : network_.cuts()) {
    note({.what = "cut", .fields = {{"from", from}, {"to", to}}});
  }
}

// Now, or in one of the next writes, or between two messages of one round.
void Sim::crash(SimServer& server, const FaultEvent& event) {
  const std::uint64_t n = 1 + event.dice[2] % 6;
  switch (event.dice[1] % 3) {
    case 0:
      return server.crash_at_change(n);
    case 1:
      return server.crash_at_message(n);
    default:
      return crash_now(server, /*restarts_at_once=*/false);
  }
}

// Whether all others know that the server has had more than is left. Otherwise
// they may elect a leader without what only this one had stored, and nobody
// could know better. Nor can anybody know of a vote that it has forgotten.
bool Sim::is_noticeable(const SimServer& server, const Durable& left) const {
  const bool has_vote =
      left.entries.empty() || left.ballot == server.durable().ballot;
  return has_vote &&
         std::all_of(
             servers_.begin(), servers_.end(), [&](const SimServer& other) {
               return other.id() == server.id() ||
                      other.remembers(server.id()) > left.entries.size();
             });
}

// A server crashes, and comes back with another disk. The copy of its own disk
// is from a random moment before.
void Sim::change_disk(const FaultEvent& event) {
  // It may stop for good, and then the others must be a majority.
  if (servers_.size() < 3) return;
  SimServer& server = victim(event.dice[0]);
  const bool is_copy = event.kind == Fault::kOldCopies;
  const bool is_copied = server.copied() != nullptr;
  const Durable left = is_copy && is_copied ? *server.copied() : Durable();
  if (!is_noticeable(server, left) || is_copy != is_copied) {
    if (is_calm_) return;
    return schedule_.at(kSimTick, [this, &event] { change_disk(event); });
  }
  note({.what = "hits", .fields = {{"node", server.id()}}});
  if (server.is_running()) {
    server.crash();
    check_step(server);
    end_life(server);
  }
  ++report_.new_disks;
  if (event.kind == Fault::kOldCopies) {
    server.restore_copy();
  } else if (event.kind == Fault::kLostDisks) {
    server.replace_disk({});
  } else {
    const std::vector<Entry> log = foreign_log(event);
    server.replace_disk({.ballot = {log.back().term, kNoNode},
                         .entries = log,
                         .cluster_number = 1});
  }
}

// The power fails, and a majority comes back with old copies of its disks. It
// can't know better, so only one property still holds: see Invariants.
void Sim::lose_majority(const FaultEvent& event) {
  ++epoch_;
  for (SimServer& server : servers_) {
    if (server.is_running()) {
      server.crash();
      end_life(server);
    }
    const std::uint64_t place = (server.id() + event.dice[0]) % servers_.size();
    if (place <= servers_.size() / 2) server.restore_copy();
  }
  report_.new_disks += servers_.size() / 2 + 1;
  invariants_.lose_majority();
}

// One member dies for good, while nobody changes the members. From then on,
// each change must leave a majority that lives.
void Sim::lose_server(const FaultEvent& event) {
  const MemberSets& members = invariants_.members();
  SimServer& server = victim(event.dice[0]);
  // A crash would bring back what a leader has replaced, perhaps a change.
  const auto has_replaced = [](const SimServer& other) {
    const auto& stored = other.durable().entries;
    return !stored.empty() &&
           stored.back().index >= other.node().log().first_index() &&
           !other.node().log().matches(stored.back().index, stored.back().term);
  };
  const bool is_quiet =
      std::ranges::all_of(servers_, [&](const SimServer& other) {
        return !members.contains(other.id()) ||
               (other.is_running() && !other.has_operator() &&
                latest_members(other.node()) == members &&
                !has_replaced(other));
      });
  const bool can_go_on = members.members.size() >= 3 && !members.is_joint();
  if (!is_quiet || !can_go_on || !members.contains(server.id())) {
    if (is_calm_) return;
    return schedule_.at(kSimTick, [this, &event] { lose_server(event); });
  }
  note({.what = "dies", .fields = {{"node", server.id()}}});
  server.crash();
  server.end_for_good();
  check_step(server);
}

// It may be longer than those of the cluster, or of later terms.
std::vector<Entry> Sim::foreign_log(const FaultEvent& event) {
  std::vector<Entry> log;
  const std::uint64_t entries =
      1 + event.dice[1] % (2 * invariants_.committed().size() + 5);
  const Term last = 1 + event.dice[2] % (2 * invariants_.leaders() + 5);
  for (Index index = 1; index <= entries; ++index) {
    const Term term = std::max<Term>(1, last * index / entries);
    Entry entry = entry_of(index, term);
    entry.command = command_of("foreign" + std::to_string(index));
    log.push_back(std::move(entry));
  }
  return log;
}

// The clock runs ahead, or stands still.
void Sim::jump(SimServer& server, const FaultEvent& event) {
  const std::uint64_t ticks = 1 + event.dice[2] % 30;
  if (event.dice[1] % 2 == 0) {
    tell_time_fault(
        server,
        "has a clock that stands still for " + seconds_in(ticks * kSimTick));
    condition(server).ticks_to_skip += ticks;
    return;
  }
  jump_ahead(server, ticks);
}

void Sim::jump_ahead(SimServer& server, std::uint64_t ticks) {
  tell_time_fault(
      server,
      "has a clock that jumps ahead by " + seconds_in(ticks * kSimTick));
  jumps_ += ticks * kSimTick;
  for (std::uint64_t tick = 0; tick < ticks; ++tick) server.tick();
  wake(server);
}

void Sim::pause(SimServer& server, Microseconds time, bool forgets_ticks) {
  tell_time_fault(server,
                  "is paused until " + seconds_in(schedule_.now() + time) +
                      (forgets_ticks ? ", and so is its clock" : ""));
  condition(server).paused_until = schedule_.now() + time;
  condition(server).forgets_ticks = forgets_ticks;
}

// At one of the nodes that believe that they lead, or else at any node.
void Sim::probe(std::uint64_t choice) {
  std::vector<NodeId> leaders;
  for (const SimServer& server : servers_) {
    if (leads(server)) leaders.push_back(server.id());
  }
  probes_.put(leaders.empty() ? 1 + choice % servers_.size()
                              : leaders[choice % leaders.size()]);
}

void Sim::burst(const FaultEvent& event) {
  const NodeId target = victim(event.dice[0]).id();
  const std::uint64_t requests = 1 + event.dice[1] % kBurstMax;
  for (std::uint64_t i = 1; i <= requests; ++i) {
    std::string command = "burst" + std::to_string(event.number) + ".";
    command += std::to_string(i) + ":";
    command.append(event.dice[2] % fault_plan_.command_bytes_max, 'x');
    ask(target, {.command = command_of(std::move(command))});
  }
}

// Any set of servers may be next, whoever is in the cluster now.
void Sim::change_members(std::uint64_t choice) {
  const std::uint64_t sets = (std::uint64_t{1} << servers_.size()) - 1;
  const std::uint64_t chosen = 1 + choice % sets;
  OperatorRequest request;
  for (const SimServer& server : servers_) {
    const bool is_in = (chosen >> (server.id() - 1)) % 2 == 1;
    if (!is_in) continue;
    request.members.insert(server.id());
    note({.what = "wanted", .fields = {{"member", server.id()}}});
  }
  SimServer& leader = victim(kPresentLeader);
  leader.push(request);
  wake(leader);
}

void Sim::hand_over(std::uint64_t choice) {
  const NodeId successor = choice % (servers_.size() + 1);
  note({.what = "wanted", .fields = {{"leader", successor}}});
  SimServer& leader = victim(kPresentLeader);
  leader.push(OperatorRequest{.successor = successor});
  wake(leader);
}

void Sim::calm_down() {
  is_calm_ = true;
  leaders_to_fail_ = 0;
  failed_leaders_.clear();
  network_.calm_down();
  note({.what = "calm"});
  for (FaultChain& chain : chains_) chain.stop();
  seeks_opening_ = false;
  partition_.reset();
  release_messages();
  for (SimServer& server : servers_) {
    if (!options_.crash) {
      server.crash_at_change(0);
      server.crash_at_message(0);
    }
    server.fail_sync_at(0);
    server.set_bytes_left(UINT64_MAX);
    condition(server) = {.is_woken = condition(server).is_woken,
                         .has_busy_worker = condition(server).has_busy_worker};
    start(server);
    wake(server);
  }
  clients_.calm_down();
}

// The present leader in every second case, and any server in the others.
SimServer& Sim::victim(std::uint64_t choice) {
  SimServer* chosen = &servers_[(choice >> 1) % servers_.size()];
  if (choice % 2 == 0) return *chosen;
  Term term = 0;
  for (SimServer& server : servers_) {
    const bool leads =
        server.is_running() && server.node().role() == Role::kLeader;
    if (!leads || server.node().current_term() < term) continue;
    term = server.node().current_term();
    chosen = &server;
  }
  return *chosen;
}

}  // namespace raft
