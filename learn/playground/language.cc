// The parser and the help of the playground's commands: see language.h.
#include "learn/playground/language.h"

#include <algorithm>

#include "learn/playground/guess.h"
#include "learn/playground/words.h"

namespace raft::playground {
namespace {

constexpr int kSessionStage = 4;
constexpr int kElectionStage = 6;
constexpr std::uint64_t kGivenTermMax = 99;  // in a log given to "cluster"

// The chapters do this to real servers, but the playground has no such command.
constexpr char kFreeze[] = "freeze";

// In the order of the help, which must fit 24 lines of 80 columns.
// clang-format off
constexpr Usage kUsages[] = {
    {Verb::kPut, "put KEY VALUE [at N]",
     "a client writes, at the leader or at node N", "put color red"},
    {Verb::kGet, "get KEY [at N]",
     "a client reads", "get color at 2"},
    {Verb::kDelete, "delete KEY [at N]",
     "a client deletes", "delete color"},
    {Verb::kCas, "cas KEY OLD NEW [at N]",
     "puts NEW if the value is OLD; OLD may be: absent",
     "cas lock absent alice"},
    {Verb::kPut, "put ... as NAME SERIAL",
     "any write, in the session of client NAME",
     "put color red as alice 1", 4},
    {Verb::kNominate, "nominate N",
     "node N times out, and starts an election", "nominate 1", 6},
    {Verb::kKill, "kill N...",
     "ends these nodes, as kill -9 does", "kill 2 3"},
    {Verb::kRestart, "restart N...",
     "starts these nodes again", "restart 2"},
    {Verb::kWipe, "wipe N...",
     "starts these nodes again, with empty disks", "wipe 2", 3},
    {Verb::kHangDisk, "hang disk N",
     "its disk stores nothing until it restarts", "hang disk 1", 6},
    {Verb::kCut, "cut N [[to] M]",
     "cuts node N off, or its link to M; to: one way", "cut 1 to 3"},
    {Verb::kHeal, "heal [N [[to] M]]",
     "repairs all links, or those named", "heal 1 3"},
    {Verb::kDelay, "delay TIME [for LINK]",
     "messages take this long; LINK is N [[to] M]", "delay 3s for 1 to 3"},
    {Verb::kWait, "wait TIME",
     "lets time pass", "wait 3s"},
    {Verb::kSnapshot, "snapshot N...",
     "these nodes take a snapshot", "snapshot 1", 7},
    {Verb::kAdd, "add N...",
     "asks the leader to add these members", "add 4", 8},
    {Verb::kRemove, "remove N...",
     "asks the leader to remove these members", "remove 3", 8},
    {Verb::kShow, "show FACT [at N]",
     "one fact from the table; show alone lists them", "show store at 2"},
    {Verb::kCluster, "cluster SIZE",
     "starts over with new nodes", "cluster 5"},
    {Verb::kCluster, "cluster SIZE with timers",
     "the same, and elections begin by themselves", "cluster 3 with timers", 6},
    {Verb::kCluster, "cluster [LOG]...",
     "the same with given logs: [1 2:blue] [1] []",
     "cluster [1 2:blue] [1] []", 6},
    {Verb::kUndo, "undo",
     "takes back the last command", "undo"},
    {Verb::kHelp, "help",
     "shows this list; help cut explains one command", "help"},
};
// clang-format on

struct FactName {
  Fact fact = Fact::kLeaders;
  std::string_view name = {};
  int first_stage = 2;
};

constexpr FactName kFacts[] = {{Fact::kLeaders, "leaders"},
                               {Fact::kStore, "store"},
                               {Fact::kLog, "log", 3},
                               {Fact::kCommit, "commit", 3},
                               {Fact::kSessions, "sessions", kSessionStage},
                               {Fact::kTerm, "term", 6},
                               {Fact::kMembers, "members", 8}};

std::string name_of(const Usage& usage) {
  return split(usage.form, ' ').front();
}

// Returns the first row of kUsages for this command; null if there is none.
const Usage* usage_of(const std::string& name) {
  for (const Usage& usage : kUsages) {
    if (name_of(usage) == name) return &usage;
  }
  return nullptr;
}

std::string needs_stage(const std::string& what, int first_stage) {
  return what + " needs stage " + std::to_string(first_stage) + " or later.";
}

Mistake unknown_command(const std::string& word, int stage) {
  std::vector<std::string> names;
  for (const Usage& usage : usages_in(stage)) names.push_back(name_of(usage));
  const std::string text = "There is no command \"" + word + "\". ";
  names.emplace_back(kFreeze);
  const std::string name = guess(word, names);
  if (name == kFreeze) {
    return {text +
            "To the others, a frozen node is as silent as one that is cut off."
            "\nFor example: cut 2, and later heal 2"};
  }
  const Usage* meant = usage_of(name);
  if (meant == nullptr || meant->first_stage > stage) {
    return {text + "Type help for a list."};
  }
  return {text + "Did you mean " + name + "?"};
}

void read_node(Words& words, Action& action) {
  const NodeId id = words.node_id();
  if (std::ranges::count(action.nodes, id) > 0) {
    words.fail("Node " + std::to_string(id) + " is named twice.");
  }
  action.nodes.push_back(id);
}

void read_nodes(Words& words, Action& action) {
  do {
    read_node(words, action);
  } while (!words.is_at_end());
}

void read_at(Words& words, Action& action) {
  if (words.skip("at")) read_node(words, action);
}

// Reads the optional parts "as alice 1" and "at 2", in either order.
void read_session_and_node(Words& words, int stage, Action& action) {
  read_at(words, action);
  if (!words.skip("as")) return;
  if (stage < kSessionStage) {
    words.fail(needs_stage("A session", kSessionStage));
  }
  action.client = words.name("a client's name");
  action.serial = words.number("a serial number", kSerialMax);
  if (action.nodes.empty()) read_at(words, action);
}

// Reads "1", "1 3" or "1 to 3".
void read_link(Words& words, Action& action) {
  read_node(words, action);
  if (words.is_at_end()) return;
  action.is_one_way = words.skip("to");
  read_node(words, action);
}

// Reads a log after its opening bracket: "1 2:blue]".
GivenLog read_log(Words& words) {
  GivenLog log;
  while (!words.is_at_end() && !words.is_next("]")) {
    GivenEntry entry{.term = words.number("a term", kGivenTermMax)};
    if (words.skip(":")) entry.value = words.name("a value");
    if (!log.empty() && entry.term < log.back().term) {
      words.fail("The terms in a log never fall.");
    }
    log.push_back(entry);
  }
  words.expect("]");
  return log;
}

// Checks Log Matching (Fig. 3). Initial logs must satisfy it, because a node
// aborts when it meets a violation.
bool satisfy_log_matching(const GivenLog& one, const GivenLog& other) {
  bool has_differed = false;
  for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
    has_differed = has_differed || one[i] != other[i];
    if (has_differed && one[i].term == other[i].term) return false;
  }
  return true;
}

void read_logs(Words& words, Action& action) {
  while (words.skip("[")) {
    const GivenLog log = read_log(words);
    for (const GivenLog& other : action.logs) {
      if (satisfy_log_matching(log, other)) continue;
      words.fail(
          "Two logs with the same term at an index must be equal up to there.");
    }
    action.logs.push_back(log);
  }
  if (action.logs.size() > kNodesMax) {
    words.fail("A cluster has at most " + std::to_string(kNodesMax) +
               " nodes.");
  }
  action.key = words.skip("for") ? words.name("a key") : kGivenKey;
}

void read_cluster(Words& words, int stage, Action& action) {
  const bool has_elections = stage >= kElectionStage;
  if (words.is_next("[")) {
    if (!has_elections) {
      words.fail(needs_stage("A cluster with given logs", kElectionStage));
    }
    read_logs(words, action);
  } else {
    action.logs.resize(words.number("a size", kNodesMax));
  }
  if (!words.skip("with")) return;
  words.expect("timers");
  if (!has_elections) {
    words.fail(needs_stage("A cluster with timers", kElectionStage));
  }
  action.has_timers = true;
}

void read_show(Words& words, int stage, Action& action) {
  std::string names;
  for (const auto& [fact, name, first_stage] : kFacts) {
    if (first_stage > stage) continue;
    if (words.skip(name)) {
      action.fact = fact;
      if (fact != Fact::kLeaders) read_at(words, action);
      return;
    }
    names += (names.empty() ? "" : ", ") + std::string(name);
  }
  words.fail("This stage can show: " + names + ".");
}

// Reads "judge NAME", with which the terminal or the page sets the goal.
std::variant<Action, Mistake> read_judge(Words& words) {
  const Action action{.verb = Verb::kJudge, .judge = words.any("a name")};
  words.expect_end();
  if (words.has_failed()) return Mistake{words.error()};
  return action;
}

// Reads the command that "help cut" asks about. Ignores further words, as in
// "help hang disk".
void read_topic(Words& words, int stage, Action& action) {
  if (words.is_at_end()) return;
  const std::string name = words.any("a command");
  const Usage* usage = usage_of(name);
  if (usage == nullptr) return words.fail(unknown_command(name, stage).text);
  if (usage->first_stage > stage) {
    words.fail(needs_stage("The command " + name, usage->first_stage));
  }
  action.topic = usage->verb;
  while (!words.is_at_end()) words.any("a word");
}

// Reads all words after the command's name into `action`.
void read_arguments(Words& words, int stage, Action& action) {
  switch (action.verb) {
    case Verb::kCluster:
      return read_cluster(words, stage, action);
    case Verb::kPut:
      action.key = words.name("a key");
      action.value = words.name("a value");
      return read_session_and_node(words, stage, action);
    case Verb::kCas:
      action.key = words.name("a key");
      if (!words.skip("absent")) action.expected = words.name("the old value");
      action.value = words.name("the new value");
      return read_session_and_node(words, stage, action);
    case Verb::kDelete:
      action.key = words.name("a key");
      return read_session_and_node(words, stage, action);
    case Verb::kGet:
      action.key = words.name("a key");
      return read_at(words, action);
    case Verb::kHangDisk:
      words.expect("disk");
      return read_node(words, action);
    case Verb::kNominate:
      return read_node(words, action);
    case Verb::kKill:
    case Verb::kRestart:
    case Verb::kWipe:
    case Verb::kSnapshot:
    case Verb::kAdd:
    case Verb::kRemove:
      return read_nodes(words, action);
    case Verb::kHeal:
      if (words.is_at_end()) return;
      return read_link(words, action);
    case Verb::kCut:
      return read_link(words, action);
    case Verb::kDelay:
      action.time_ms = words.time_ms();
      if (words.skip("for")) read_link(words, action);
      return;
    case Verb::kWait:
      action.time_ms = words.time_ms();
      return;
    case Verb::kShow:
      return read_show(words, stage, action);
    case Verb::kHelp:
      return read_topic(words, stage, action);
    case Verb::kUndo:
    case Verb::kJudge:
      return;
  }
}

}  // namespace

std::vector<Usage> usages_in(int stage) {
  std::vector<Usage> usages;
  for (const Usage& usage : kUsages) {
    if (usage.first_stage <= stage) usages.push_back(usage);
  }
  return usages;
}

std::vector<std::string> commands_in(std::string_view line) {
  const std::string printable = as_ascii(line.substr(0, line.find('#')));
  std::vector<std::string> commands;
  for (const std::string& part : split(printable, ';')) {
    std::string command;
    for (const std::string& word : split(part, ' ')) {
      command += (command.empty() ? "" : " ") + word;
    }
    if (!command.empty()) commands.push_back(command);
  }
  return commands;
}

std::variant<Action, Mistake> parse(const std::string& command, int stage) {
  if (command.contains(kNotAscii)) {
    return Mistake{"A command takes only ASCII. Retype what stands at " +
                   std::string(kNotAscii) + " in: " + command};
  }
  Words words(command);
  const std::string name = words.any("a command");
  if (name == "judge") return read_judge(words);
  const Usage* usage = usage_of(name);
  if (usage == nullptr) return unknown_command(name, stage);
  if (usage->first_stage > stage) {
    return Mistake{needs_stage("The command " + name, usage->first_stage)};
  }
  Action action{.verb = usage->verb};
  read_arguments(words, stage, action);
  words.expect_end();
  if (!words.has_failed()) return action;
  const std::string session = action.client.empty() ? "" : " as alice 1";
  return Mistake{words.error() +
                 "\nFor example: " + std::string(usage->example) + session};
}

}  // namespace raft::playground
