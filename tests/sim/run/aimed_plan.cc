#include "tests/sim/run/aimed_plan.h"

#include <algorithm>

#include "tests/sim/parts/sim_random.h"
#include "tests/support/letter.h"

namespace raft {
namespace {

using AimedAction = AimedFault::Action;

// A Pattern is a sequence of faults. The first waits for a certain event of the
// run (moments.h), or until it times out. The others follow it at once.
using Pattern = std::vector<AimedFault>;

// The event number of the first aimed fault. It is above the numbers of the
// timed events, and below those of the operator's events.
constexpr std::uint64_t kFirstAimed = 20'001;

// A chain has one pattern for each interval of this length. Patterns that are
// left over at the end never strike.
constexpr Microseconds kTimePerPattern = 40'000;

// The bounds of AimedFault::timeout, which allow for an election or two.
constexpr Microseconds kTimeoutMin = 100'000;
constexpr Microseconds kTimeoutMax = 500'000;
constexpr Microseconds kRestMax = 500'000;

constexpr std::uint64_t kChainsMin = 2;
constexpr std::uint64_t kChainsMax = 4;
constexpr std::uint64_t kChainLengthMax = 1'000;  // in faults
constexpr std::uint64_t kPatternsMax = 3;  // patterns that a chain repeats
constexpr std::uint64_t kPatternLengthMax = 3;
constexpr std::uint64_t kNudges = 3;

struct ActionKind {
  AimedAction action = AimedAction::kPartition;
  Fault fault = Fault::kCuts;  // --without this fault disables the action
  std::size_t weight = 0;  // how often it is drawn
  bool may_hit_several = false;  // whether it may hit several nodes at once
};

constexpr ActionKind kActionKinds[] = {
    {AimedAction::kPartition, Fault::kCuts, 8},
    {AimedAction::kIsolate, Fault::kCuts, 0},
    {AimedAction::kHalve, Fault::kCuts, 0},
    {AimedAction::kHeal, Fault::kCuts, 2},
    {AimedAction::kRelease, Fault::kCuts, 2},
    {AimedAction::kRepeat, Fault::kRepeats, 8, true},
    {AimedAction::kCrash, Fault::kCrashes, 4, true},
    {AimedAction::kPause, Fault::kPauses, 2},
    {AimedAction::kTimeOut,
     Fault::kClockJumps,
     RAFT_HAS_ELECTIONS ? 3 : 0,
     true},
    {AimedAction::kElect, Fault::kClockJumps, RAFT_HAS_ELECTIONS ? 2 : 0},
    {AimedAction::kStallDisk, Fault::kSlowDisks, 2, true},
    {AimedAction::kPut, Fault::kProbes, 2},
    {AimedAction::kChangeMembers,
     Fault::kMemberChanges,
     RAFT_HAS_MEMBERS ? 2 : 0},
    {AimedAction::kChangeOneMember,
     Fault::kMemberChanges,
     RAFT_HAS_MEMBERS ? 2 : 0},
    {AimedAction::kHandOver, Fault::kHandOvers, RAFT_HAS_MEMBERS ? 1 : 0}};

// What all chains of a run have in common.
struct RunProfile {
  std::vector<SimMoment> focus = {};  // the moments that patterns wait for
  std::uint64_t speedup = 1;
  // Some harm needs a fault that lasts, such as a partition with a leader on
  // each side.
  bool has_rests = false;
  // In a fast run, hardly any election begins by itself.
  bool needs_nudges = false;
};

template <typename T>
T one_of(const std::vector<T>& choices, Random& random) {
  return choices[random.below(choices.size())];
}

// Some runs keep to one part of the protocol, so that several faults meet
// there.
std::vector<SimMoment> draw_focus(Random& random) {
  using enum SimMoment;
  std::vector<std::vector<SimMoment>> choices(3, moments_of_stage());
  if (RAFT_HAS_ELECTIONS) {
    choices.push_back({kCandidacy, kVote});
    choices.push_back({kReadRound, kReadIndex, kSecondLeader});
    choices.push_back({kSecondLeader, kCommit});
    choices.push_back({kElection, kAppend, kPartialReplication, kCommit});
  }
  if (RAFT_HAS_SNAPSHOTS) {
    choices.push_back({kSnapshotSent, kSnapshotInstalled, kRestart});
  }
  if (RAFT_HAS_MEMBERS)
    choices.push_back({kMemberChange, kTransfer, kElection});
  return one_of(choices, random);
}

AimedFault with_variant(AimedFault fault, Random& random) {
  fault.pattern_seed = random.next();
  fault.releases_messages = random.happens(500);
  fault.repeats_responses = random.happens(300);
  fault.restarts_at_once = random.happens(500);
  fault.stops_clock = random.happens(500);
  return fault;
}

AimedFault draw_fault(Random& random) {
  using enum AimedFault::Target;
  std::vector<ActionKind> kinds;
  for (const ActionKind& kind : kActionKinds) {
    kinds.insert(kinds.end(), kind.weight, kind);
  }
  const ActionKind kind = one_of(kinds, random);
  std::vector targets = {kSubject,
                         kSubject,
                         kSubject,
                         kSubject,
                         kLeader,
                         kOutdated,
                         kOutdated,
                         kAnother};
  if (kind.may_hit_several) targets.insert(targets.end(), {kAllOthers, kAll});
  const auto target = one_of(targets, random);
  return with_variant({.action = kind.action, .target = target}, random);
}

Pattern draw_pattern(const RunProfile& profile, Random& random) {
  Pattern pattern = {draw_fault(random)};
  pattern.front().moment = one_of(profile.focus, random);
  while (pattern.size() < kPatternLengthMax && random.happens(400)) {
    pattern.push_back(draw_fault(random));
  }
  return pattern;
}

// Draws a pattern in which the leader is cut off, or crashes, at some point in
// the life of an entry or a read.
Pattern draw_leader_failure(const RunProfile& profile, Random& random) {
  using enum SimMoment;
  using enum AimedFault::Target;
  std::vector moments = {RAFT_HAS_ELECTIONS ? kElection : kRestart,
                         kAppend,
                         kPartialReplication,
                         kCommit};
  if (RAFT_HAS_ELECTIONS) moments.push_back(kReadRound);
  if (RAFT_HAS_SNAPSHOTS) moments.push_back(kSnapshotSent);
  if (RAFT_HAS_MEMBERS) moments.push_back(kMemberChange);
  const AimedFault failure{.moment = one_of(moments, random),
                           .action = random.happens(700)
                                         ? AimedAction::kPartition
                                         : AimedAction::kCrash,
                           .target = kLeader};
  Pattern pattern = {with_variant(failure, random)};
  if (profile.needs_nudges) {
    pattern.push_back({.action = AimedAction::kElect, .target = kFollower});
  }
  return pattern;
}

// Adds one more instance of `pattern` to the chain, with times of its own.
void add_pattern(Pattern pattern,
                 const RunProfile& profile,
                 Random& random,
                 std::vector<AimedFault>& chain) {
  pattern.front().timeout =
      (kTimeoutMin + random.below(kTimeoutMax - kTimeoutMin)) / profile.speedup;
  pattern.front().nudges = profile.needs_nudges ? kNudges : 0;
  if (profile.has_rests) {
    pattern.back().rest = random.below(kRestMax) / profile.speedup;
  }
  for (AimedFault& fault : pattern) {
    fault.seed = random.next();
    chain.push_back(fault);
  }
}

std::vector<AimedFault> draw_chain(bool fails_leaders,
                                   std::uint64_t patterns,
                                   const RunProfile& profile,
                                   Random random) {
  std::vector<Pattern> repeated(1 + random.below(kPatternsMax));
  for (Pattern& pattern : repeated) {
    pattern = fails_leaders ? draw_leader_failure(profile, random)
                            : draw_pattern(profile, random);
  }
  std::vector<AimedFault> chain;
  for (std::uint64_t i = 0; i < patterns; ++i) {
    // A few patterns come only once, or many runs would go in circles.
    const Pattern next = random.happens(100) ? draw_pattern(profile, random)
                                             : one_of(repeated, random);
    add_pattern(next, profile, random, chain);
  }
  return chain;
}

// The chain of a reconfiguring run. Each leader is asked for a change as soon
// as it has won, some of them with only half of the cluster in reach. It is cut
// off during that change, and the next election begins. So the unfinished
// changes of several leaders meet.
std::vector<AimedFault> draw_reconfiguring_chain(std::uint64_t patterns,
                                                 RunProfile profile,
                                                 Random random) {
  using enum SimMoment;
  using enum AimedFault::Action;
  using enum AimedFault::Target;
  profile.has_rests = false;
  RunProfile without_nudges = profile;
  without_nudges.needs_nudges = false;
  const AimedAction change =
      random.happens(800) ? kChangeOneMember : kChangeMembers;
  std::vector<AimedFault> chain;
  // Each round adds two patterns.
  for (std::uint64_t i = 0; i < patterns; i += 2) {
    const Pattern beginning = {
        {.moment = kElection, .action = change},
        {.action = random.happens(500) ? kHalve : kHeal}};
    add_pattern(beginning, profile, random, chain);
    const Pattern end = {
        {.moment = random.happens(500) ? kMemberChange : kCommit,
         .action = kIsolate,
         .target = kLeader},
        {.action = kElect, .target = kFollower}};
    add_pattern(end, without_nudges, random, chain);
  }
  return chain;
}

bool is_left_out(const AimedFault& fault, const SimOptions& options) {
  if (options.events && !options.events->contains(fault.number)) return true;
  const auto* kind =
      std::ranges::find(kActionKinds, fault.action, &ActionKind::action);
  return options.without.contains(kind->fault);
}

void leave_out(const SimOptions& options, std::vector<AimedFault>& chain) {
  for (AimedFault& fault : chain) {
    if (options.without.contains(Fault::kClockJumps)) fault.nudges = 0;
    if (!is_left_out(fault, options)) continue;
    fault.action = AimedAction::kNothing;
    fault.nudges = 0;
  }
}

}  // namespace

AimedFault nudge_for(const AimedFault& fault, std::uint64_t count) {
  return {.number = fault.number,
          .action = AimedAction::kElect,
          .target = AimedFault::Target::kFollower,
          .seed = Random({fault.seed, count}).next()};
}

std::optional<std::size_t> draw_late_kind(const SimOptions& options) {
  if (!options.is_aimed || options.without.contains(Fault::kStraying)) {
    return std::nullopt;
  }
  Random random({options.seed, kFirstAimed});
  if (random.happens(300)) return std::nullopt;
  return random.below(std::variant_size_v<Message>);
}

std::vector<std::vector<AimedFault>> draw_aimed_plan(
    const SimOptions& options, const FaultPlan& fault_plan) {
  if (!options.is_aimed) return {};
  Random random({options.seed});
  const RunProfile profile{
      .focus = draw_focus(random),
      .speedup = fault_plan.speedup,
      .has_rests = random.happens(500),
      .needs_nudges = RAFT_HAS_ELECTIONS && fault_plan.speedup > 1};
  const bool fails_leaders = random.happens(500) || profile.needs_nudges;
  const std::uint64_t patterns = std::min(
      kChainLengthMax / kPatternLengthMax,
      1 + fault_plan.faults_end * fault_plan.speedup / kTimePerPattern);
  std::vector<std::vector<AimedFault>> chains(
      kChainsMin + random.below(kChainsMax - kChainsMin + 1));
  // More chains would mostly undo the partitions of the first one.
  if (fault_plan.is_reconfiguring) chains.resize(random.happens(300) ? 2 : 1);
  for (std::size_t i = 0; i < chains.size(); ++i) {
    const Random of_chain({options.seed, i});
    chains[i] =
        i == 0 && fault_plan.is_reconfiguring
            ? draw_reconfiguring_chain(patterns, profile, of_chain)
            : draw_chain(i == 0 && fails_leaders, patterns, profile, of_chain);
    std::uint64_t number = kFirstAimed + i * kChainLengthMax;
    for (AimedFault& fault : chains[i]) fault.number = number++;
    leave_out(options, chains[i]);
  }
  return chains;
}

}  // namespace raft
