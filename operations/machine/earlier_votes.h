// Reads votes: notes in an older format, which no node writes, but which a log
// may still hold. In a vote, a node reports its answer after the client has
// one, and a majority can refuse a command afterwards:
//
//   \n3 2\n15 =ada\n16 !     node 2, of 3 that vote: see outcomes.h
//
// Belongs to the thread of its MachineState.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace raft {

// Votes do not cover all commands. A command that was passed over is
// applied, unless the program fails at it.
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

  // The command's outcome with this vote. That of a single voter is final.
  std::string count(std::uint64_t index, const Vote& vote);

  void forget(std::uint64_t index) { votes_.erase(index); }

  // An outcome was changed, so a process may have applied the wrong commands.
  void note_revision() { is_revised_ = true; }
  bool take_revision() { return std::exchange(is_revised_, false); }

 private:
  // By the command's index, and then by node.
  std::map<std::uint64_t, std::map<std::uint64_t, std::string>> votes_;
  bool is_revised_ = false;
};

struct MachineState;

// Gives kAssumedOutcome to the open commands up to that entry.
void assume_applied(MachineState& state, std::uint64_t through);

// Counts a vote on the command at `index`, unless its outcome is final.
// REQUIRES: `state` has that command.
void take_vote(MachineState& state, std::uint64_t index, const Vote& vote);

}  // namespace raft
