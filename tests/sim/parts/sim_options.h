// Which run of the simulator: its seed, and what has been taken away from what
// the seed would bring. A run that fails is made small with these.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace raft {

enum class Fault {
  kLoss,  // of messages
  kDuplication,
  kDelay,  // long, and so reordering
  kStraying,  // a message comes a hundred times as late
  kCuts,  // of links between nodes
  kCrashes,
  kPowerLoss,  // with a crash: what was not synced is lost in any part
  kFailedSyncs,
  kFullDisks,
  kSlowDisks,
  kPauses,  // of a process
  kDrift,  // clocks that tick at different rates
  kClockJumps,  // many ticks at once, or none for a while
  kBursts,  // of proposals
  kSmallMessages,  // with one entry or a few
  kOldLogs,  // of earlier leaders, at the start
  // In a stage with snapshots.
  kSnapshots,  // are taken, so that logs forget and followers need them
  kSmallChunks,  // of a snapshot, so that it takes long to send
  kDamagedSnapshots,  // that a follower has received
  // In a stage whose members change.
  kMemberChanges,  // an operator asks for other members, again and again
  kHandOvers,  // and for another leader
  // In a stage whose servers notice it. One server of a run.
  kLostDisks,  // it comes back with an empty disk
  kOldCopies,  // it comes back with an old copy of its disk
  kForeignDisks,  // it comes back with the disk of another cluster
  // The same, but not on one server alone.
  kOldMajorities,  // a majority comes back with old copies of its disks
  kNamesakes,  // a copy of a server runs beside it, under its number
  kDeadServers,  // one never comes back, and the members change after that
  // In a stage with elections.
  kFirstLeaders,  // of a cluster fail at once; see sim_first_leaders.cc
  // In an aimed run.
  kProbes,  // clients that read at every node; see sim_probes.h
  kRepeats,  // of messages from long ago; see old_messages.h
  kOpenings,  // are used; see openings.h
  // With --guarantees-only.
  kMinorityDown,  // after the other faults; see sim_minority.cc
  // In an aimed run, too. A fault's number seeds its draws, so new ones go
  // last.
  kGuests,  // clients that use the whole store; see sim_guests.h
  kEvictions,  // the session table is too small for the guests
  kEchoes,  // a node gets its latest messages again; see old_messages.h
};

inline constexpr std::array<std::string_view, 35> kFaultNames = {
    "loss",
    "duplication",
    "delay",
    "straying",
    "cuts",
    "crashes",
    "power-loss",
    "failed-syncs",
    "full-disks",
    "slow-disks",
    "pauses",
    "drift",
    "clock-jumps",
    "bursts",
    "small-messages",
    "old-logs",
    "snapshots",
    "small-chunks",
    "damaged-snapshots",
    "member-changes",
    "hand-overs",
    "lost-disks",
    "old-copies",
    "foreign-disks",
    "old-majorities",
    "namesakes",
    "dead-servers",
    "first-leaders",
    "probes",
    "repeats",
    "openings",
    "minority-down",
    "guests",
    "evictions",
    "echoes"};

std::set<Fault> all_but(const std::set<Fault>& faults);

// One server dies at one moment: in the n-th change of its disk after it
// first starts, or before the n-th message that it sends, with n from 1.
struct AimedCrash {
  std::uint64_t node = 0;
  std::uint64_t change = 0;  // 0: at a message
  std::uint64_t message = 0;  // 0: at a change
  bool operator==(const AimedCrash&) const = default;
};

struct SimOptions {
  std::uint64_t seed = 1;
  std::uint64_t nodes = 0;  // 0: as the seed has it
  std::uint64_t chaos_ms = 0;  // 0: as the seed has it
  std::optional<std::uint64_t> clients = {};  // nothing: as the seed has it
  std::set<Fault> without = {};
  // The numbers of those events of the run's plan that happen; nothing: all.
  std::optional<std::set<std::uint64_t>> events = {};
  std::optional<AimedCrash> crash = {};  // a loss of power, if there are some
  bool is_aimed = false;  // or timed: see aimed_plan.h
  bool is_guarantees_only = false;  // no rule is checked: see guarantees.h
  bool operator==(const SimOptions&) const = default;
};

// As on the command line: "--seed 7 --nodes 3 --without loss,cuts --events
// 2-4".
std::string text_of(const SimOptions& options);

// Takes the value of --faults, --only, --without, --events, --crash-at-change
// or --crash-at-message. Returns what is wrong with it, or an empty text.
std::string set_option(SimOptions& options,
                       const std::string& name,
                       const std::string& value);

}  // namespace raft
