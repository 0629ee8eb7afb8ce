// The *moments* of the protocol: what a fault can wait for, and what a search
// counts in order to say what it has not seen.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

namespace raft {

enum class SimMoment {
  kAppend,
  kPartialReplication,
  kCommit,
  kOverwrite,
  kRestart,
  kLateMessage,
  // In a stage with elections.
  kCandidacy,
  kVote,
  kElection,
  kSecondLeader,
  kStepDown,
  kReadRound,
  kReadIndex,
  // In a stage with snapshots.
  kSnapshotTaken,
  kSnapshotSent,
  kSnapshotInstalled,
  // In a stage whose members change.
  kMemberChange,
  kTransfer,
};

inline constexpr std::array<std::string_view, 18> kMomentNames = {
    "a leader appends an entry",
    "a follower stores an uncommitted entry",
    "a leader commits",
    "a stored entry is overwritten",
    "a node restarts",
    "an old message arrives late",
    "a node stands for election",
    "a node grants its vote",
    "a node wins an election",
    "an old leader leads beside a new one",
    "a leader steps down",
    "a leader begins a round for reads",
    "a follower asks for a read index",
    "a node takes a snapshot",
    "a leader sends a part of its snapshot",
    "a follower installs a snapshot",
    "a leader appends new members",
    "a leader begins to hand over"};

// A number for each moment, in the order of SimMoment.
using MomentCounts = std::array<std::uint64_t, kMomentNames.size()>;

inline std::size_t place_of(SimMoment moment) {
  return static_cast<std::size_t>(moment);
}

// Returns the moments that can occur in this stage.
std::vector<SimMoment> moments_of_stage();

}  // namespace raft
