// The faults of an *aimed* run. They form a few chains, which run side by side.
// In a chain, each fault waits for a moment of the protocol, and the next one
// begins to wait when it has struck. So one fault can use what the last one has
// left, as in Figure 8. In a *timed* run, by contrast, all faults come at times
// that were drawn beforehand.
//
// A chain draws a few patterns, such as "cut off whoever wins an election, and
// stall its disk", and repeats them in a random order. In most runs, one chain
// only makes leaders fail, because most of Raft is about a change of leaders.
// No pattern is written for a particular bug.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/run/moments.h"

namespace raft {

struct AimedFault {
  enum class Action {
    kPartition,  // replaces the current partition: see partition.h
    kIsolate,  // a partition that cuts the node off from all others
    kHalve,  // a partition with half of the nodes on the node's side
    kHeal,
    kRelease,  // delivers the messages that partitions have held
    kRepeat,  // delivers some old messages again: see old_messages.h
    kCrash,
    kPause,
    kTimeOut,  // the node's clock jumps ahead by an election timeout
    kElect,  // the node times out, and voters no longer wait for their leader
    kStallDisk,
    kPut,  // a probe: see sim_probes.h
    kChangeMembers,  // the members change to any set of servers
    kChangeOneMember,  // one server joins or leaves
    kHandOver,
    kNothing,  // the fault is left out, but the chain still waits for it
  };
  // The subject is the node that has gone through the chain's last awaited
  // moment.
  enum class Target {
    kSubject,
    kLeader,
    kFollower,
    kOutdated,  // a leader or candidate of an old term, if there is one
    kAnother,
    kAllOthers,
    kAll
  };

  std::uint64_t number = 0;  // the fault's event number, for --events
  // The moment that the fault waits for. Without one, it follows the previous
  // fault at once.
  std::optional<SimMoment> moment = {};
  Microseconds timeout = 0;  // the fault waits this long for its moment
  // Before the fault strikes without its moment, it tries this many *nudges*,
  // and waits again after each. A nudge starts an election, which brings about
  // most moments.
  std::uint64_t nudges = 0;
  Microseconds rest = 0;  // the pause before the next fault begins to wait
  Action action = Action::kPartition;
  Target target = Target::kSubject;
  // Two seeds decide the details. The first is the same each time that the
  // pattern repeats, and chooses the variant, such as what a partition stops.
  // The second is new each time, and chooses nodes and durations.
  std::uint64_t pattern_seed = 0;
  std::uint64_t seed = 0;

  // The variants of single actions.
  bool releases_messages = false;  // kHeal
  bool repeats_responses = false;  // kRepeat: see OldMessages::draw()
  bool restarts_at_once = false;  // kCrash
  bool stops_clock = false;  // kPause
};

// One of the fault's nudges. Each `count` may choose another node.
AimedFault nudge_for(const AimedFault& fault, std::uint64_t count);

// In most aimed runs, many messages of one kind arrive very late, while all
// others are on time. This is that kind's Message::index().
std::optional<std::size_t> draw_late_kind(const SimOptions& options);

// The largest extra delay of a message of the late kind: several election
// timeouts.
inline constexpr Microseconds kLatenessMax = 800'000;

// Returns the run's chains of faults, or none for a timed run. Leaving out a
// fault by `options` changes none of the others.
std::vector<std::vector<AimedFault>> draw_aimed_plan(
    const SimOptions& options, const FaultPlan& fault_plan);

}  // namespace raft
