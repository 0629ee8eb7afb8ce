// Parses the playground's commands, such as "put color red at 2", into Actions.
// The command "help" explains this language. The parser knows no cluster, so
// actions.h checks whether a node exists or is running.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/node_id.h"

namespace raft::playground {

inline constexpr NodeId kNodesMax = 9;
inline constexpr std::uint64_t kSerialMax = 99;  // of a write in a session

enum class Verb {
  kCluster,
  kNominate,  // makes a node time out, and start an election
  kPut,
  kGet,
  kDelete,
  kCas,
  kKill,
  kRestart,
  kWipe,  // restarts nodes with empty disks
  kHangDisk,
  kCut,
  kHeal,
  kDelay,
  kWait,
  kSnapshot,
  kAdd,
  kRemove,
  kShow,
  kUndo,
  kHelp,
  // Sets the goal: a mission's, or to break a guarantee. Only the terminal or
  // the page sends it, so it is not in the help.
  kJudge,
};

inline bool is_write(Verb verb) {
  return verb == Verb::kPut || verb == Verb::kDelete || verb == Verb::kCas;
}

// The facts that the command "show" can print.
enum class Fact { kLeaders, kStore, kLog, kCommit, kSessions, kTerm, kMembers };

// An entry of an initial log, as in the command "cluster [1 2:blue] [1]".
// "2:blue" puts blue, in term 2. A bare "2" is a no-op. The key of these puts
// is kGivenKey, unless the logs are followed by "for KEY".
struct GivenEntry {
  std::uint64_t term = 0;
  std::string value = {};  // empty for a no-op
  bool operator==(const GivenEntry&) const = default;
};

inline constexpr char kGivenKey[] = "color";

using GivenLog = std::vector<GivenEntry>;

// A parsed command. Each verb uses only the fields that its syntax has.
struct Action {
  Verb verb = Verb::kHelp;
  std::vector<NodeId> nodes = {};  // distinct, in the order of the text
  // For a link: only the direction from the first node to the second.
  bool is_one_way = false;
  std::string key = {};
  std::string value = {};
  std::optional<std::string> expected = {};  // cas: nothing for "absent"
  // The client whose session has this write; empty without a session.
  std::string client = {};
  std::uint64_t serial = 0;  // the write's serial number in that session
  Fact fact = Fact::kLeaders;
  std::uint64_t time_ms = 0;
  std::vector<GivenLog> logs = {};  // cluster: one for each node
  bool has_timers = false;  // cluster: elections begin by themselves
  std::string judge = {};  // judge: a mission's name, or "guarantees"
  std::optional<Verb> topic = {};  // help: nothing for all commands
  bool operator==(const Action&) const = default;
};

// The reason why a command is not carried out, in one or more lines for the
// learner.
struct Mistake {
  std::string text = {};
};

// A row of the help.
struct Usage {
  Verb verb = Verb::kHelp;
  std::string_view form = {};
  std::string_view meaning = {};
  std::string_view example = {};
  int first_stage = 2;  // the first stage that has the command
};

std::vector<Usage> usages_in(int stage);

// Splits a line into commands: ";" separates them, and "#" begins a comment.
// Each result is printable ASCII, with single spaces. See as_ascii() in
// words.h for what becomes of other characters.
std::vector<std::string> commands_in(std::string_view line);

// Parses a command as it is understood in this stage. REQUIRES: `command` is a
// result of commands_in().
std::variant<Action, Mistake> parse(const std::string& command, int stage);

}  // namespace raft::playground
