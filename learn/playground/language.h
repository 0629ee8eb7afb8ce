// The playground's language: from the text of a command to what it asks for.
// docs/playground.md is its manual. This file knows no cluster, so whether a
// node exists or runs is for actions.h to say.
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

enum class Verb {
  kCluster,
  kNominate,
  kPut,
  kGet,
  kDelete,
  kCas,
  kKill,
  kRestart,
  kWipe,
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
  kJudge,  // for the engine's host, and so not in the help
};

inline bool is_write(Verb verb) {
  return verb == Verb::kPut || verb == Verb::kDelete || verb == Verb::kCas;
}

// What a "show" asks for.
enum class Fact { kLeaders, kStore, kLog, kCommit, kTerm, kMembers };

// An entry that a new cluster finds on a disk. "2:blue" puts blue as the value
// of kGivenKey, in term 2. A bare "2" is a no-op.
struct GivenEntry {
  std::uint64_t term = 0;
  std::string value = {};  // empty for a no-op
  bool operator==(const GivenEntry&) const = default;
};

inline constexpr char kGivenKey[] = "color";

using GivenLog = std::vector<GivenEntry>;

// A command that makes sense. A verb uses only the fields that its form has.
struct Action {
  Verb verb = Verb::kHelp;
  std::vector<NodeId> nodes = {};  // distinct, in the order of the text
  bool is_one_way = false;  // of a link: only from the first node to the second
  std::string key = {};
  std::string value = {};
  std::optional<std::string> expected = {};  // cas: nothing for "absent"
  std::string client = {};  // whose session has this write; empty for none
  std::uint64_t serial = 0;  // of the write, in that session
  Fact fact = Fact::kLeaders;
  std::uint64_t time_ms = 0;
  std::vector<GivenLog> logs = {};  // cluster: one for each node
  bool has_timers = false;  // cluster: elections begin by themselves
  std::string judge = {};  // its name
  bool operator==(const Action&) const = default;
};

// Why a command is not carried out, in one or more lines for the learner.
struct Mistake {
  std::string text = {};
};

// A row of the help.
struct Usage {
  Verb verb = Verb::kHelp;
  std::string_view form = {};
  std::string_view meaning = {};
  std::string_view example = {};
  int first_stage = 2;
};

std::vector<Usage> usages_in(int stage);

// The commands of a line: ";" separates them, and "#" begins a comment. Each is
// printable ASCII, with single spaces. A comma counts as a space, and "?"
// replaces any other byte.
std::vector<std::string> commands_in(std::string_view line);

// REQUIRES: `command` is one of commands_in().
std::variant<Action, Mistake> parse(const std::string& command, int stage);

}  // namespace raft::playground
