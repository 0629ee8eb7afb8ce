#include "tests/sim/aimed_plan.h"

#include <algorithm>

#include "tests/sim/sim_random.h"

namespace raft {
namespace {

using AimedAction = AimedFault::Action;

// Above the numbers of the timed events, and below those of the operator's.
constexpr std::uint64_t kFirstAimed = 20'001;

// A chain has one fault for each such time. Those that are left over at the end
// never strike.
constexpr Microseconds kTimeAFault = 40'000;

// Enough for an election or two.
constexpr Microseconds kPatienceMax = 500'000;
constexpr Microseconds kRestMax = 500'000;

constexpr std::uint64_t kChainsMin = 2;
constexpr std::uint64_t kChainsMax = 5;
constexpr std::uint64_t kChainLengthMax = 1'000;
constexpr std::uint64_t kPatternsMax = 3;

struct ActionKind {
  AimedAction action = AimedAction::kPartition;
  Fault fault = Fault::kCuts;  // by which --without takes it away
  std::size_t weight = 0;  // how often it is drawn
  bool may_hit_several = false;  // nodes at once
};

constexpr ActionKind kActionKinds[] = {
    {AimedAction::kPartition, Fault::kCuts, 8},
    {AimedAction::kHeal, Fault::kCuts, 2},
    {AimedAction::kRelease, Fault::kCuts, 2},
    {AimedAction::kCrash, Fault::kCrashes, 5, true},
    {AimedAction::kPause, Fault::kPauses, 2},
    {AimedAction::kTimeOut,
     Fault::kClockJumps,
     RAFT_HAS_ELECTIONS ? 3 : 0,
     true},
    {AimedAction::kStallDisk, Fault::kSlowDisks, 2, true},
    {AimedAction::kPut, Fault::kProbes, 2},
    {AimedAction::kChangeMembers,
     Fault::kMemberChanges,
     RAFT_HAS_MEMBERS ? 4 : 0},
    {AimedAction::kHandOver, Fault::kHandOvers, RAFT_HAS_MEMBERS ? 1 : 0}};

const ActionKind& draw_kind(Random& random) {
  std::vector<const ActionKind*> lots;
  for (const ActionKind& kind : kActionKinds) {
    lots.insert(lots.end(), kind.weight, &kind);
  }
  return *lots[random.below(lots.size())];
}

// Raft's decisions are elections and commits, so these count three times.
SimMoment draw_moment(Random& random) {
  std::vector<SimMoment> lots = moments_of_stage();
  lots.insert(lots.end(), 2, SimMoment::kCommit);
  if (RAFT_HAS_ELECTIONS) lots.insert(lots.end(), 2, SimMoment::kElection);
  return lots[random.below(lots.size())];
}

AimedFault::Target draw_target(const ActionKind& kind, Random& random) {
  using enum AimedFault::Target;
  std::vector lots = {
      kSubject, kSubject, kSubject, kSubject, kLeader, kAnother};
  if (kind.may_hit_several) lots.insert(lots.end(), {kAllOthers, kAll});
  return lots[random.below(lots.size())];
}

AimedFault draw_pattern(Random& random) {
  const ActionKind& kind = draw_kind(random);
  AimedFault pattern{.moment = draw_moment(random),
                     .action = kind.action,
                     .target = draw_target(kind, random),
                     .style = random.next()};
  if (random.happens(100)) pattern.moment.reset();
  return pattern;
}

// The leader is cut off, or crashes, at some point in the life of an entry.
AimedFault draw_leaders_fall(Random& random) {
  using enum SimMoment;
  std::vector moments = {RAFT_HAS_ELECTIONS ? kElection : kRestart,
                         kAppend,
                         kPartialReplication,
                         kCommit};
  if (RAFT_HAS_MEMBERS) moments.push_back(kMemberChange);
  return {.moment = moments[random.below(moments.size())],
          .action = random.happens(700) ? AimedAction::kPartition
                                        : AimedAction::kCrash,
          .target = AimedFault::Target::kLeader,
          .style = random.next()};
}

bool is_left_out(const AimedFault& fault, const SimOptions& options) {
  if (options.events && !options.events->contains(fault.number)) return true;
  const auto* kind =
      std::ranges::find(kActionKinds, fault.action, &ActionKind::action);
  return options.without.contains(kind->fault);
}

std::vector<AimedFault> draw_chain(std::uint64_t chain,
                                   std::uint64_t length,
                                   const SimOptions& options) {
  const std::uint64_t first = kFirstAimed + chain * kChainLengthMax;
  Random random({options.seed, first});
  // Some harm needs a fault that lasts, such as a partition with a leader on
  // each side. So in every second run, all chains take their time.
  const bool is_leisurely = options.seed % 2 == 0;
  const bool fells_leaders = chain == 0 && random.happens(500);
  std::vector<AimedFault> patterns(1 + random.below(kPatternsMax));
  for (AimedFault& pattern : patterns) {
    pattern = fells_leaders ? draw_leaders_fall(random) : draw_pattern(random);
  }
  std::vector<AimedFault> faults;
  for (std::uint64_t number = first; number < first + length; ++number) {
    // A few faults follow no pattern, or many runs would go in circles.
    AimedFault fault = random.happens(100)
                           ? draw_pattern(random)
                           : patterns[random.below(patterns.size())];
    fault.number = number;
    fault.patience = fault.moment ? random.below(kPatienceMax) : 0;
    fault.rest = is_leisurely ? random.below(kRestMax) : 0;
    fault.die = random.next();
    if (!is_left_out(fault, options)) faults.push_back(fault);
  }
  return faults;
}

}  // namespace

std::vector<std::vector<AimedFault>> draw_aimed_plan(
    const SimOptions& options, const FaultPlan& fault_plan) {
  if (!options.is_aimed) return {};
  const std::uint64_t length =
      std::min(kChainLengthMax, 1 + fault_plan.faults_end / kTimeAFault);
  const std::uint64_t count =
      kChainsMin + Random({options.seed}).below(kChainsMax - kChainsMin + 1);
  std::vector<std::vector<AimedFault>> chains;
  for (std::uint64_t chain = 0; chain < count; ++chain) {
    chains.push_back(draw_chain(chain, length, options));
  }
  return chains;
}

}  // namespace raft
