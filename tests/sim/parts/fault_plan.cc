#include "tests/sim/parts/fault_plan.h"

#include <algorithm>
#include <random>
#include <tuple>
#include <utility>

#include "tests/sim/parts/sim_content.h"

namespace raft {
namespace {

// The number of the first event that an operator brings. Stages in which there
// is none have the same numbers for the others.
constexpr std::uint64_t kFirstOfOperator = 50'001;

// The number of the event that brings the first guest or echo.
constexpr std::uint64_t kFirstGuestOrEcho = 10'001;

// How long the faults last.
constexpr Microseconds kFaultsMin = 1'000'000;
constexpr Microseconds kFaultsMax = 4'000'000;

// Draws the numbers of a run. Every number is drawn whether the fault is in use
// or not, so that one does not change another.
class Draw {
 public:
  explicit Draw(const SimOptions& options)
      : options_(options), random_(options.seed) {}

  std::uint64_t below(std::uint64_t end) { return random_below(random_, end); }

  // `none` in every second run.
  std::uint64_t maybe(std::uint64_t value, std::uint64_t none = 0) {
    return below(odds_) == odds_ - 1 ? none : value;
  }

  // From now on, maybe() gives `none` only in every fourth run.
  void favor_faults() { odds_ = 4; }

  // The same for a fault that may have been taken away.
  std::uint64_t maybe(Fault fault,
                      std::uint64_t value,
                      std::uint64_t none = 0) {
    const std::uint64_t drawn = maybe(value, none);
    return options_.without.contains(fault) ? none : drawn;
  }

 private:
  const SimOptions& options_;
  std::mt19937_64 random_;
  std::uint64_t odds_ = 2;
};

// Of the faults of the plan, which leaves out by itself what is not wanted.
void draw_intervals(Draw& draw, FaultPlan& fault_plan) {
  fault_plan.cut_interval = draw.maybe(20'000 + draw.below(500'000));
  fault_plan.crash_interval = draw.maybe(20'000 + draw.below(400'000));
  fault_plan.sync_failure_interval = draw.maybe(50'000 + draw.below(800'000));
  fault_plan.full_disk_interval = draw.maybe(50'000 + draw.below(800'000));
  fault_plan.pause_interval = draw.maybe(50'000 + draw.below(800'000));
  fault_plan.jump_interval = draw.maybe(50'000 + draw.below(500'000));
  fault_plan.burst_interval = draw.maybe(50'000 + draw.below(500'000));
}

// In some runs a server takes a snapshot after every entry.
void draw_snapshots(Draw& draw, FaultPlan& fault_plan) {
  const std::uint64_t log_bytes = draw.maybe(100 + draw.below(4'000), 1);
  fault_plan.snapshot_log_bytes = draw.maybe(Fault::kSnapshots, log_bytes);
  fault_plan.snapshot_time_max = 1 + draw.below(1'000 << draw.below(10));
  fault_plan.snapshot_damage =
      draw.maybe(Fault::kDamagedSnapshots, draw.below(500));
  fault_plan.chunk_bytes_max =
      draw.maybe(Fault::kSmallChunks, 10 + draw.below(200), 1024 * 1024);
  fault_plan.kept_bytes_min = draw.below(4) == 0 ? 1024 * 1024 : 0;
}

// The nodes are few, so that sets of them often overlap in a part.
void draw_members(Draw& draw, FaultPlan& fault_plan) {
  fault_plan.change_interval =
      draw.maybe(Fault::kMemberChanges, 20'000 + draw.below(400'000));
  const NodeId newcomers = draw.maybe(draw.below(fault_plan.nodes));
  if (fault_plan.change_interval > 0) fault_plan.newcomers = newcomers;
  fault_plan.hand_over_interval =
      draw.maybe(Fault::kHandOvers, 50'000 + draw.below(800'000));
}

// The members stay the same then, for that server may stop for good.
void draw_new_disk(Draw& draw,
                   const SimOptions& options,
                   FaultPlan& fault_plan) {
  const auto kinds = {
      Fault::kLostDisks, Fault::kOldCopies, Fault::kForeignDisks};
  const Fault kind = *(kinds.begin() + draw.below(kinds.size()));
  const bool is_wanted = draw.below(4) == 0;
  const Microseconds at = draw.below(kFaultsMax);
  if (!is_wanted || options.without.contains(kind)) return;
  fault_plan.new_disk = kind;
  fault_plan.new_disk_at = at;
  fault_plan.change_interval = 0;
  fault_plan.newcomers = 0;
}

// They last, too. Only where a server is dead do the members change.
void draw_lasting_fault(Draw& draw,
                        const SimOptions& options,
                        FaultPlan& fault_plan) {
  const auto kinds = {
      Fault::kOldMajorities, Fault::kNamesakes, Fault::kDeadServers};
  const Fault kind = *(kinds.begin() + draw.below(kinds.size()));
  const bool is_wanted = draw.below(4) == 0 && fault_plan.nodes >= 3;
  const Microseconds at = kFaultsMin / 2 + draw.below(kFaultsMin / 2);
  const Microseconds change_interval = 20'000 + draw.below(200'000);
  if (!is_wanted || fault_plan.new_disk) return;
  if (options.without.contains(kind)) return;
  fault_plan.new_disk = kind;
  fault_plan.new_disk_at = at;
  const bool is_dead = kind == Fault::kDeadServers;
  fault_plan.change_interval = is_dead ? change_interval : 0;
  if (!is_dead) fault_plan.newcomers = 0;
  // Where the cluster splits, no snapshot stands for the same entries.
  if (kind == Fault::kOldMajorities) fault_plan.snapshot_log_bytes = 0;
}

// Of a new cluster, whose members stay the same.
void draw_first_leaders(Draw& draw,
                        const SimOptions& options,
                        FaultPlan& fault_plan) {
  const Fault kind = Fault::kFirstLeaders;
  const bool is_wanted = draw.below(4) == 0 && fault_plan.nodes >= 3;
  const Microseconds at = kFaultsMin / 2 + draw.below(kFaultsMin / 2);
  const std::uint64_t leaders = 1 + draw.below((fault_plan.nodes + 1) / 2);
  if (!is_wanted || fault_plan.new_disk || fault_plan.old_terms > 0) return;
  if (options.without.contains(kind)) return;
  fault_plan.new_disk = kind;
  fault_plan.new_disk_at = at;
  fault_plan.first_leaders = leaders;
  fault_plan.change_interval = 0;
  fault_plan.newcomers = 0;
}

// The faults of aimed_plan.h replace the timed ones, which would only disturb
// their chain. Each node counts, so there are enough for a partition, and few.
void adapt_to_aimed_faults(Draw& draw,
                           const SimOptions& options,
                           FaultPlan& fault_plan) {
  const NodeId nodes = std::vector<NodeId>{3, 3, 3, 4, 5, 5}[draw.below(6)];
  if (options.nodes == 0) fault_plan.nodes = nodes;
  fault_plan.cut_interval = 0;
  fault_plan.crash_interval = 0;
  fault_plan.sync_failure_interval = 0;
  fault_plan.full_disk_interval = 0;
  fault_plan.pause_interval = 0;
  fault_plan.jump_interval = 0;
  fault_plan.burst_interval = 0;
  fault_plan.probe_interval = 20'000 + draw.below(100'000);
  fault_plan.clients = 1 + draw.below(2);
  // Snapshots and changes of the members are drawn next, and faults wait for
  // them.
  draw.favor_faults();
}

// Two halves of a cluster of an even size lack only one node for a majority, so
// one member more or less matters most there.
void draw_reconfiguring(Draw& draw,
                        const SimOptions& options,
                        FaultPlan& fault_plan) {
  if (draw.below(4) != 0 || options.without.contains(Fault::kMemberChanges))
    return;
  fault_plan.is_reconfiguring = true;
  const NodeId founders = std::vector<NodeId>{3, 4, 4, 4, 5, 6}[draw.below(6)];
  const NodeId newcomers = draw.below(2);
  if (options.nodes == 0) fault_plan.nodes = founders + newcomers;
  fault_plan.newcomers = std::min(newcomers, fault_plan.nodes - 1);
  fault_plan.change_interval = 0;
  fault_plan.hand_over_interval = 0;
}

// Only every third run has it, because clients lose time at the nodes that are
// down.
void draw_minority(Draw& draw,
                   const SimOptions& options,
                   FaultPlan& fault_plan) {
  fault_plan.keeps_minority_down =
      draw.below(3) == 0 && !options.without.contains(Fault::kMinorityDown);
}

// Every third run has guests, and half of those have a small session table.
void draw_guests(Draw& draw, const SimOptions& options, FaultPlan& fault_plan) {
  const bool has_guests = draw.below(3) == 0 && !fault_plan.is_reconfiguring;
  const Microseconds interval = 100'000 + draw.below(300'000);
  const bool evicts = draw.below(2) == 0 && options.clients.value_or(0) == 0;
  const std::size_t sessions_max = 1 + draw.below(3);
  if (!has_guests || options.without.contains(Fault::kGuests)) return;
  fault_plan.guest_interval = interval;
  if (!evicts || options.without.contains(Fault::kEvictions)) return;
  fault_plan.sessions_max = sessions_max;
  // The clients of sim_clients.h count on their sessions. And the backups that
  // they ask for are computed with a table of the default size.
  fault_plan.clients = 0;
}

void draw_echoes(Draw& draw, FaultPlan& fault_plan) {
  const Microseconds interval = 20'000 + draw.below(100'000);
  if (draw.below(3) == 0 && !fault_plan.is_reconfiguring)
    fault_plan.echo_interval = interval;
}

void speed_up(const SimOptions& options, FaultPlan& fault_plan) {
  constexpr std::uint64_t kSpeedup = 50;
  fault_plan.speedup = kSpeedup;
  for (Microseconds* delay : {&fault_plan.network.delay_max,
                              &fault_plan.disk_delay_max,
                              &fault_plan.wake_delay_max,
                              &fault_plan.snapshot_time_max}) {
    *delay = (*delay + kSpeedup - 1) / kSpeedup;
  }
  // The run is shorter, but has as many requests as any other.
  constexpr std::uint64_t kShortening = 10;
  if (options.chaos_ms == 0) fault_plan.faults_end /= kShortening;
  for (Microseconds* interval : {&fault_plan.think_time_max,
                                 &fault_plan.probe_interval,
                                 &fault_plan.guest_interval,
                                 &fault_plan.echo_interval,
                                 &fault_plan.change_interval,
                                 &fault_plan.hand_over_interval}) {
    *interval /= kShortening;
  }
  // Only a heartbeat makes up for a lost message, and those are now far apart.
  fault_plan.network.loss /= 5;
}

void draw_events(std::vector<FaultEvent>& plan,
                 std::uint64_t seed,
                 const FaultPlan& fault_plan,
                 Fault kind,
                 Microseconds interval) {
  if (interval == 0) return;
  // A stream for each kind: what one has does not depend on the others.
  std::mt19937_64 random(seed + 1 + static_cast<std::uint64_t>(kind));
  Microseconds at = 0;
  while (true) {
    at += 1 + random_below(random, 2 * interval);
    FaultEvent event{.at = at, .kind = kind};
    for (std::uint64_t& die : event.dice) die = random();
    if (at >= fault_plan.faults_end) return;
    plan.push_back(event);
  }
}

// In their order, with the numbers from `first` on.
std::vector<FaultEvent> numbered(std::vector<FaultEvent> events,
                                 std::uint64_t first) {
  std::sort(events.begin(), events.end(), [](const auto& a, const auto& b) {
    return std::tie(a.at, a.kind) < std::tie(b.at, b.kind);
  });
  for (FaultEvent& event : events) event.number = first++;
  return events;
}

}  // namespace

FaultPlan draw_fault_plan(const SimOptions& options) {
  Draw draw(options);
  FaultPlan fault_plan;
  fault_plan.nodes =
      std::vector<NodeId>{1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 7}[draw.below(11)];
  if (options.nodes != 0) fault_plan.nodes = options.nodes;
  fault_plan.faults_end = kFaultsMin + draw.below(kFaultsMax - kFaultsMin);
  if (options.chaos_ms != 0) fault_plan.faults_end = options.chaos_ms * 1'000;
  fault_plan.network = {
      .loss = draw.maybe(Fault::kLoss, draw.below(300)),
      .duplication = draw.maybe(Fault::kDuplication, draw.below(300)),
      .straying = draw.maybe(Fault::kStraying, draw.below(200)),
      .delay_max =
          draw.maybe(Fault::kDelay, 1'000 + draw.below(40'000), 1'000)};
  fault_plan.has_power_loss = draw.maybe(Fault::kPowerLoss, 1) != 0;
  fault_plan.disk_delay_max =
      draw.maybe(Fault::kSlowDisks, 1'000 + draw.below(40'000));
  fault_plan.drift = draw.maybe(Fault::kDrift, draw.below(500));
  draw_intervals(draw, fault_plan);
  fault_plan.wake_delay_max = 1 + draw.below(5'000);
  fault_plan.clients = 1 + draw.below(4);
  fault_plan.think_time_max = 2'000 + draw.below(100'000);
  fault_plan.command_bytes_max = 1 + draw.maybe(draw.below(600));
  fault_plan.message_bytes_max =
      draw.maybe(Fault::kSmallMessages, 1 + draw.below(100), 1024 * 1024);
  fault_plan.file_bytes = std::uint64_t{1024} << draw.below(8);
  fault_plan.old_terms = draw.maybe(Fault::kOldLogs, draw.below(8));
  if (options.is_aimed) adapt_to_aimed_faults(draw, options, fault_plan);
  if (options.clients) fault_plan.clients = *options.clients;
  draw_snapshots(draw, fault_plan);
  draw_members(draw, fault_plan);
  if (options.is_aimed) {
    const bool is_fast = draw.below(2) == 0;
    draw_reconfiguring(draw, options, fault_plan);
    draw_minority(draw, options, fault_plan);
    draw_guests(draw, options, fault_plan);
    draw_echoes(draw, fault_plan);
    if (is_fast || fault_plan.is_reconfiguring) speed_up(options, fault_plan);
    return fault_plan;
  }
  draw_new_disk(draw, options, fault_plan);
  draw_lasting_fault(draw, options, fault_plan);
  draw_first_leaders(draw, options, fault_plan);
  draw_minority(draw, options, fault_plan);
  return fault_plan;
}

std::vector<FaultEvent> draw_plan(const SimOptions& options,
                                  const FaultPlan& fault_plan) {
  std::vector<FaultEvent> plan;
  const auto draw = [&](Fault kind, Microseconds interval) {
    draw_events(plan, options.seed, fault_plan, kind, interval);
  };
  draw(Fault::kMemberChanges, fault_plan.change_interval);
  draw(Fault::kHandOvers, fault_plan.hand_over_interval);
  std::vector<FaultEvent> of_operator =
      numbered(std::exchange(plan, {}), kFirstOfOperator);
  draw(Fault::kGuests, fault_plan.guest_interval);
  draw(Fault::kEchoes, fault_plan.echo_interval);
  const std::vector<FaultEvent> guests_and_echoes =
      numbered(std::exchange(plan, {}), kFirstGuestOrEcho);
  draw(Fault::kCuts, fault_plan.cut_interval);
  draw(Fault::kCrashes, fault_plan.crash_interval);
  draw(Fault::kFailedSyncs, fault_plan.sync_failure_interval);
  draw(Fault::kFullDisks, fault_plan.full_disk_interval);
  draw(Fault::kPauses, fault_plan.pause_interval);
  draw(Fault::kClockJumps, fault_plan.jump_interval);
  draw(Fault::kBursts, fault_plan.burst_interval);
  draw(Fault::kProbes, fault_plan.probe_interval);
  if (fault_plan.new_disk && fault_plan.new_disk_at < fault_plan.faults_end) {
    std::mt19937_64 random(options.seed + 1 +
                           static_cast<std::uint64_t>(*fault_plan.new_disk));
    FaultEvent event{.at = fault_plan.new_disk_at,
                     .kind = *fault_plan.new_disk};
    for (std::uint64_t& die : event.dice) die = random();
    plan.push_back(event);
  }
  plan = numbered(std::move(plan), 1);
  plan.insert(plan.end(), guests_and_echoes.begin(), guests_and_echoes.end());
  plan.insert(plan.end(), of_operator.begin(), of_operator.end());
  std::erase_if(plan, [&](const FaultEvent& event) {
    return options.without.contains(event.kind) ||
           (options.events && !options.events->contains(event.number));
  });
  return plan;
}

}  // namespace raft
