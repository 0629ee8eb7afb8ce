#include "tests/sim/aimed_plan.h"

#include "tests/sim/sim_random.h"

namespace raft {
namespace {

using AimedAction = AimedFault::Action;

// Above the numbers of the timed events, and below those of the operator's.
constexpr std::uint64_t kFirstAimed = 20'001;

// A plan has one fault for each such time. Those that are left over at the end
// never strike.
constexpr Microseconds kTimeAFault = 40'000;

// Enough for an election or two.
constexpr Microseconds kPatienceMax = 500'000;

constexpr std::uint64_t kPatternsMax = 6;

struct ActionKind {
  AimedAction action = AimedAction::kPartition;
  Fault fault = Fault::kCuts;  // by which --without takes it away
  std::size_t weight = 0;  // how often it is drawn
};

constexpr ActionKind kActionKinds[] = {
    {AimedAction::kPartition, Fault::kCuts, 8},
    {AimedAction::kHeal, Fault::kCuts, 2},
    {AimedAction::kRelease, Fault::kCuts, 2},
    {AimedAction::kCrash, Fault::kCrashes, 4},
    {AimedAction::kCrashAll, Fault::kCrashes, 1},
    {AimedAction::kPause, Fault::kPauses, 1},
    {AimedAction::kTimeOut, Fault::kClockJumps, RAFT_HAS_ELECTIONS ? 3 : 0},
    {AimedAction::kStallDisk, Fault::kSlowDisks, 2},
    {AimedAction::kPut, Fault::kProbes, 1},
    {AimedAction::kChangeMembers,
     Fault::kMemberChanges,
     RAFT_HAS_MEMBERS ? 3 : 0},
    {AimedAction::kHandOver, Fault::kHandOvers, RAFT_HAS_MEMBERS ? 1 : 0}};

AimedAction draw_action(Random& random) {
  std::vector<AimedAction> lots;
  for (const ActionKind& kind : kActionKinds) {
    lots.insert(lots.end(), kind.weight, kind.action);
  }
  return lots[random.below(lots.size())];
}

AimedFault draw_pattern(Random& random) {
  using enum AimedFault::Target;
  const std::vector<SimMoment> moments = moments_of_stage();
  const auto targets = {kSubject, kSubject, kSubject, kLeader, kAnother};
  AimedFault pattern{
      .moment = moments[random.below(moments.size())],
      .action = draw_action(random),
      .target = *(targets.begin() + random.below(targets.size())),
      .style = random.next()};
  if (random.happens(150)) pattern.moment.reset();
  return pattern;
}

bool is_left_out(const AimedFault& fault, const SimOptions& options) {
  if (options.events && !options.events->contains(fault.number)) return true;
  for (const ActionKind& kind : kActionKinds) {
    if (kind.action == fault.action)
      return options.without.contains(kind.fault);
  }
  return false;
}

}  // namespace

std::vector<AimedFault> draw_aimed_plan(const SimOptions& options,
                                        const FaultPlan& fault_plan) {
  if (!options.is_aimed) return {};
  Random random({options.seed, kFirstAimed});
  std::vector<AimedFault> patterns(1 + random.below(kPatternsMax));
  for (AimedFault& pattern : patterns) pattern = draw_pattern(random);
  std::vector<AimedFault> plan;
  for (std::uint64_t i = 0; i <= fault_plan.faults_end / kTimeAFault; ++i) {
    // A few faults follow no pattern, or many runs would go in circles.
    AimedFault fault = random.happens(200)
                           ? draw_pattern(random)
                           : patterns[random.below(patterns.size())];
    fault.number = kFirstAimed + i;
    fault.patience = fault.moment ? random.below(kPatienceMax) : 0;
    fault.die = random.next();
    if (!is_left_out(fault, options)) plan.push_back(fault);
  }
  return plan;
}

}  // namespace raft
