// Counts *votes*: notes (outcomes.h) in an older format, which no node writes,
// but which a log may still hold. In a vote, each node reports its own answer
// after the client has got one, so a majority can still refuse the command:
//
//   \n3 2\n15 =ada\n16 !     the votes of node 2, which is one of 3 voters
//
// Not thread-safe: only the thread that owns the MachineState may call.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace raft {

// The outcome of a command that the log declares decided, although no node has
// reported its program's answer. Such a command counts as applied, unless the
// program fails at it.
inline constexpr std::string_view kAssumedOutcome = "~";

struct Vote {
  std::uint64_t voters = 1;
  std::uint64_t node = 0;
  std::string_view outcome = {};
};

class EarlierVotes {
 public:
  // Whether the command at `index` has votes, and no majority yet.
  bool is_counting(std::uint64_t index) const { return votes_.contains(index); }

  // Records the vote on the command at `index`, and returns the command's
  // outcome so far. If there is only one voter, its vote is final.
  std::string count(std::uint64_t index, const Vote& vote);

  void forget(std::uint64_t index) { votes_.erase(index); }

  // Records that a vote has changed an outcome, so the running process may have
  // applied the wrong commands.
  void note_revision() { is_revised_ = true; }
  bool take_revision() { return std::exchange(is_revised_, false); }

 private:
  // The outcomes that nodes have voted for, by log index and then by node id.
  std::map<std::uint64_t, std::map<std::uint64_t, std::string>> votes_;
  bool is_revised_ = false;
};

struct MachineState;

// Gives kAssumedOutcome to the undecided commands up to log index `through`.
void assume_applied(MachineState& state, std::uint64_t through);

// Counts a vote on the command at `index`, unless its outcome is final.
// REQUIRES: `state` has that command.
void take_vote(MachineState& state, std::uint64_t index, const Vote& vote);

}  // namespace raft
