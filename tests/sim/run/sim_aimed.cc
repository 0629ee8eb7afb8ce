// The faults of aimed_plan.h: what they do when they strike.
#include <algorithm>
#include <utility>

#include "tests/sim/run/invariants_require.h"
#include "tests/sim/run/sim.h"

namespace raft {
namespace {

constexpr Microseconds kStallMax = 400'000;  // the longest disk stall or pause
constexpr Microseconds kQuickRestartMax = 2'000;
constexpr Microseconds kReleaseTimeMax = 3'000;

}  // namespace

void Sim::start_chains() {
  for (auto& faults : draw_aimed_plan(options_, fault_plan_)) {
    chains_.emplace_back(std::move(faults),
                         schedule_,
                         [this](const AimedFault& fault, NodeId subject) {
                           for (const NodeId id : targets_of(fault, subject)) {
                             strike(fault, servers_[id - 1]);
                           }
                         });
  }
  for (FaultChain& chain : chains_) chain.start();
}

void Sim::notice(SimMoment moment, const SimServer& server) {
  bool is_awaited = false;
  for (FaultChain& chain : chains_) {
    if (chain.notice(moment, server.id())) is_awaited = true;
  }
  ++report_.moments[place_of(moment)];
  if (is_awaited) ++report_.aimed_at[place_of(moment)];
}

std::set<NodeId> Sim::targets_of(const AimedFault& fault, NodeId subject) {
  using enum AimedFault::Target;
  if (fault.target == kSubject) return {subject};
  if (fault.target == kLeader)
    return {victim(fault.seed | kPresentLeader).id()};
  if (fault.target == kOutdated) return {outdated_node().value_or(subject)};
  std::set<NodeId> nodes;
  for (const SimServer& server : servers_) nodes.insert(server.id());
  if (fault.target == kAll) return nodes;
  nodes.erase(fault.target == kFollower ? victim(kPresentLeader).id()
                                        : subject);
  if (fault.target == kAllOthers || nodes.empty()) return nodes;
  const auto place = static_cast<std::ptrdiff_t>(fault.seed % nodes.size());
  return {*std::next(nodes.begin(), place)};
}

std::optional<NodeId> Sim::outdated_node() const {
  Term latest = 0;
  for (const SimServer& server : servers_) {
    latest = std::max(latest, server.durable().ballot.current_term);
  }
  for (const SimServer& server : servers_) {
    const bool is_outdated = server.is_running() &&
                             server.node().role() != Role::kFollower &&
                             server.node().current_term() < latest;
    if (is_outdated) return server.id();
  }
  return std::nullopt;
}

void Sim::strike(const AimedFault& fault, SimServer& server) {
  using enum AimedFault::Action;
  if (schedule_.now() < opening_ends_) return;
  note({.what = "aimed",
        .fields = {{"event", fault.number}, {"node", server.id()}}});
  Random random({fault.seed, server.id()});
  switch (fault.action) {
    case kPartition:
      return partition(draw_partition(
          server.id(), fault_plan_.nodes, fault.pattern_seed, fault.seed));
    case kIsolate:
      return partition(Partition{.group = {server.id()}});
    case kHalve:
      return partition(Partition{.group = draw_group(server.id(),
                                                     fault_plan_.nodes,
                                                     fault_plan_.nodes / 2,
                                                     fault.seed)});
    case kHeal:
      partition(std::nullopt);
      if (fault.releases_messages) release_messages();
      return;
    case kRelease:
      return release_messages();
    case kRepeat:
      return repeat_messages(
          server,
          old_messages_.draw(
              server.id(), fault.repeats_responses, random.next()));
    case kElect:
      return force_election(server);
    case kCrash:
      return crash_now(server, fault.restarts_at_once);
    case kPause:
      return pause(server,
                   random.below(kStallMax / fault_plan_.speedup),
                   fault.stops_clock);
    case kTimeOut:
      return jump_ahead(server,
                        static_cast<std::uint64_t>(election_ticks_max()));
    case kStallDisk:
      return stall_disk(server, random.below(kStallMax / fault_plan_.speedup));
    case kPut:
      return probes_.put(server.id());
    case kChangeMembers:
      return change_members(random.next());
    case kChangeOneMember:
      return change_one_member(random.next());
    case kHandOver:
      return hand_over(random.next());
    case kNothing:
      return;
  }
}

void Sim::partition(std::optional<Partition> next) {
  partition_ = std::move(next);
  if (!partition_) return note({.what = "healed"});
  for (const NodeId id : partition_->group) {
    note({.what = "partitioned", .fields = {{"node", id}}});
  }
}

// Returns the message's delay on top of the network's: see draw_late_kind().
Microseconds Sim::lateness_of(const Letter& letter) const {
  if (is_calm_ || letter.message.index() != late_kind_) return 0;
  Random random({options_.seed, schedule_.now(), letter.from, letter.to});
  if (random.happens(500)) return 0;
  return random.below(kLatenessMax / fault_plan_.speedup);
}

// Delivers a message whose delay is over, unless the partition holds or drops
// it.
void Sim::arrive(const Transit& transit) {
  const Letter& letter = *transit.letter;
  if (!partition_ || !partition_->stops(letter)) return deliver(transit);
  note(partition_->holds ? "hold" : "drop", letter);
  if (partition_->holds) return held_.push_back(transit);
  lose(transit);
}

// Delivers the messages that partitions have held. They arrive in any order,
// and no partition stops them again.
void Sim::release_messages() {
  for (Transit& transit : std::exchange(held_, {})) {
    transit.detour = Transit::Detour::kHeld;
    schedule_.at(soon(kReleaseTimeMax / fault_plan_.speedup), [this, transit] {
      const SimServer& receiver = servers_[transit.letter->to - 1];
      if (receiver.is_running()) notice(SimMoment::kLateMessage, receiver);
      deliver(transit);
    });
  }
}

void Sim::repeat_messages(const SimServer& receiver,
                          const std::vector<Transit>& copies) {
  if (copies.empty() || !receiver.is_running()) return;
  notice(SimMoment::kLateMessage, receiver);
  for (const Transit& copy : copies) deliver(copy);
}

// Old messages are most likely to mislead a node that has missed a new term.
void Sim::echo(const FaultEvent& event) {
  if (schedule_.now() < opening_ends_) return;
  const NodeId id = outdated_node().value_or(victim(event.dice[0]).id());
  repeat_messages(servers_[id - 1], old_messages_.draw_echo(id, event.dice[1]));
}

// A voter may ignore candidates for a while after it has heard a leader (§6),
// so the voters' clocks run ahead too, but not as far as their own timeouts.
void Sim::force_election(SimServer& candidate) {
  const CoreSpec spec;
  for (SimServer& server : servers_) {
    if (leads(server)) continue;
    const bool is_candidate = server.id() == candidate.id();
    run_clock(server,
              is_candidate ? spec.election_ticks_max : spec.election_ticks_min);
    if (is_candidate) jump_ahead(server, 1);
  }
}

// Lets up to `ticks` ticks pass for the server at once, but none that begins an
// election. One jump would not do, because a replica that is busy, as with a
// read, counts it as a single tick.
void Sim::run_clock(SimServer& server, int ticks) {
  tell_time_fault(server, "has a clock that runs ahead");
  while (ticks > 0 && server.is_running()) {
    const int passed = server.tick_before_election(ticks);
    if (passed == 0) return;
    ticks -= passed;
    jumps_ += static_cast<Microseconds>(passed) * kSimTick;
    step(server);
  }
}

// Any one server joins or leaves. But a cluster that has shrunk grows again, or
// most runs would end with one or two members.
void Sim::change_one_member(std::uint64_t seed) {
  SimServer& leader = victim(kPresentLeader);
  if (!leads(leader)) return;
  OperatorRequest request{.members =
                              latest_members(leader.node()).value().members};
  const bool must_grow = request.members.size() < founders();
  Random random({seed});
  NodeId id = kNoNode;
  do {
    id = 1 + random.below(servers_.size());
  } while (must_grow && request.members.contains(id));
  if (request.members.erase(id) == 0) request.members.insert(id);
  if (request.members.empty()) return;
  for (const NodeId member : request.members) {
    note({.what = "wanted", .fields = {{"member", member}}});
  }
  leader.push(request);
  wake(leader);
}

void Sim::crash_now(SimServer& server, bool restarts_at_once) {
  if (!server.is_running()) return;
  server.crash();
  check_step(server);
  end_life(server);
  if (!restarts_at_once) return;
  schedule_.at(soon(kQuickRestartMax / fault_plan_.speedup),
               [this, &server] { start(server); });
}

void Sim::stall_disk(SimServer& server, Microseconds time) {
  condition(server).disk_stalled_until = schedule_.now() + time;
}

}  // namespace raft
