// The faults of aimed_plan.h: how they wait for their moments, and strike.
#include <utility>

#include "tests/sim/sim.h"

namespace raft {
namespace {

constexpr Microseconds kStallMax = 400'000;  // of a disk or a process
constexpr Microseconds kQuickRestartMax = 2'000;
constexpr Microseconds kReleaseTimeMax = 3'000;

}  // namespace

// Lets the next fault of the chain wait for its moment.
void Sim::await_next_fault() {
  if (is_calm_ || faults_awaited_ == aimed_plan_.size()) return;
  const AimedFault& fault = aimed_plan_[faults_awaited_++];
  awaited_ = &fault;
  schedule_.at(fault.patience, [this, &fault] {
    if (awaited_ == &fault) strike_soon();
  });
}

void Sim::notice(SimMoment moment, const SimServer& server) {
  ++report_.moments[place_of(moment)];
  if (witness_ != nullptr && server.is_running()) witness_->see(moment, server);
  if (awaited_ == nullptr || awaited_->moment != moment) return;
  ++report_.aimed_at[place_of(moment)];
  subject_ = server.id();
  strike_soon();
}

// When the step that is under way has ended, and before any message arrives.
void Sim::strike_soon() {
  schedule_.at(0, [this, &fault = *std::exchange(awaited_, nullptr)] {
    if (!is_calm_) strike(fault);
    await_next_fault();
  });
}

SimServer& Sim::target_of(const AimedFault& fault) {
  if (fault.target == AimedFault::Target::kLeader) {
    return victim(fault.die | kPresentLeader);
  }
  if (fault.target == AimedFault::Target::kSubject || servers_.size() == 1) {
    return servers_[subject_ - 1];
  }
  const std::size_t distance = 1 + fault.die % (servers_.size() - 1);
  return servers_[(subject_ - 1 + distance) % servers_.size()];
}

void Sim::strike(const AimedFault& fault) {
  using enum AimedFault::Action;
  SimServer& server = target_of(fault);
  note({.what = "aimed",
        .fields = {{"event", fault.number}, {"node", server.id()}}});
  Random random({fault.die});
  const bool is_second_style = fault.style % 2 == 1;
  switch (fault.action) {
    case kPartition:
      return partition(draw_partition(
          server.id(), fault_plan_.nodes, fault.style, fault.die));
    case kHeal:
      partition(std::nullopt);
      if (is_second_style) release_messages();
      return;
    case kRelease:
      return release_messages();
    case kCrash:
      return crash_now(server, /*restarts_at_once=*/is_second_style);
    case kCrashAll:
      for (SimServer& each : servers_) crash_now(each, is_second_style);
      return;
    case kPause:
      return pause(
          server, random.below(kStallMax), /*forgets_ticks=*/is_second_style);
    case kTimeOut:
      return jump_ahead(server,
                        static_cast<std::uint64_t>(election_ticks_max()));
    case kStallDisk:
      return stall_disk(server, random.below(kStallMax));
    case kPut:
      return probes_.put(server.id());
    case kChangeMembers:
      return change_members(random.next());
    case kHandOver:
      return hand_over(random.next());
  }
}

void Sim::partition(std::optional<Partition> next) {
  const bool was_partitioned = partition_.has_value();
  partition_ = std::move(next);
  if (!partition_) {
    if (was_partitioned) tell("the partition heals.");
    return note({.what = "healed"});
  }
  tell((was_partitioned ? "the partition changes: it now " : "a partition ") +
       partition_->effect() + ".");
  for (const NodeId id : partition_->group) {
    note({.what = "partitioned", .fields = {{"node", id}}});
  }
}

// A message has reached the end of its way.
void Sim::arrive(const Transit& transit) {
  const Letter& letter = *transit.letter;
  if (!partition_ || !partition_->stops(letter)) return deliver(transit);
  note(partition_->holds ? "hold" : "drop", letter);
  if (partition_->holds) return held_.push_back(transit);
  lose(transit);
}

// They arrive in any order, and no partition stops them again.
void Sim::release_messages() {
  if (!held_.empty()) tell("the held messages are released.");
  for (const Transit& transit : std::exchange(held_, {})) {
    schedule_.at(soon(kReleaseTimeMax), [this, transit] {
      const SimServer& receiver = servers_[transit.letter->to - 1];
      if (receiver.is_running()) notice(SimMoment::kLateMessage, receiver);
      deliver(transit);
    });
  }
}

void Sim::crash_now(SimServer& server, bool restarts_at_once) {
  if (!server.is_running()) return;
  server.crash();
  check_step(server);
  end_life(server);
  if (!restarts_at_once) return;
  schedule_.at(soon(kQuickRestartMax), [this, &server] { start(server); });
}

void Sim::stall_disk(SimServer& server, Microseconds time) {
  tell("the disk of " + node_name(server.id()) + " stalls until " +
       seconds_in(schedule_.now() + time) + ".");
  condition(server).disk_stalled_until = schedule_.now() + time;
}

}  // namespace raft
