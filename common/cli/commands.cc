// To add a command to the store, change the files through which a write passes.
// Begin in the first stage that should have the command. Then cascade, check
// and test, as CONTRIBUTING.md says for a bug.
//
//   * store/kv_store: an Operation, its text in encode() and decode(), and its
//     effect in execute(). If the stage has format_of(), also change that, and
//     raise kFormat.
//   * common/api/api_json and api_request, and server/api: the request's JSON
//     fields, its HTTP form, and its conversion to a Command.
//   * common/api/api_response and store/kv_snapshot, only for a new
//     ApplyStatus: its response, and its stored number.
//   * common/client/client and common/cli/client_program: a library function,
//     and a subcommand.
//   * The table below: the subcommand's help, and its first stage.
//     client_options.transcript lists all subcommands.
//   * docs/api.md: a row, and an example.
//
// Its test belongs in a suite that starts at the same stage. The suites.bzl of
// each folder of tests/ says where its suites start.
#include "common/cli/commands.h"

#include <algorithm>

#include "common/cluster/cluster.h"

namespace raft {
namespace {

const std::vector<CommandSpec>& all_commands() {
  static const std::vector<CommandSpec> table = {
      {{"get K", "print the value of K", "stage0_kv"}, 1},
      {{"put K V", "set K to V", "stage0_kv"}, 2, {"file", "ttl-s"}},
      {{"delete K", "remove K", "stage0_kv"}, 1},
      {{"cas K EXPECTED NEW",
        "set K to NEW if it is EXPECTED, or --expect-absent",
        "stage0_kv"},
       3,
       {"expect-absent", "file", "ttl-s"}},
      {{"list [PREFIX]", "print keys and values", "stage4_cluster_client"},
       0,
       {},
       1},
      {{"status", "print the server's status", "stage0_kv"}, 0, {"table"}},
      {{"bench", "measure throughput and latency", "stage0_kv"}},
      {OptionSpec(
           "snapshot", "make a server take a snapshot", "stage7_compaction")
           .from("stage8_membership",
                 "take a snapshot; with --output, save it as a backup"),
       0,
       {"keep", "output", "stale"}},
      {{"watch K",
        "print the value of K, and again whenever it changes",
        "stage8_membership"},
       1,
       {"prefix"}},
      {{"lock NAME -- COMMAND",
        "run COMMAND while no other client has the lock NAME",
        "stage8_membership"},
       2,
       {"ttl-s"},
       1000},
      {{"run COMMAND",
        "apply COMMAND to the replicated program, once",
        "stage8_membership"},
       1,
       {},
       1000},
      {{"ask QUERY", "send that program a query", "stage8_membership"},
       1,
       {},
       1000},
      {{"members", "list the cluster's members", "stage8_membership"}},
      {{"add-member ID CLIENT PEER",
        "add a node: HOST:PORT for clients, and for nodes",
        "stage8_membership"},
       3},
      {{"remove-member ID", "remove a node", "stage8_membership"}, 1},
      {{"set-members FILE",
        "replace all members by the nodes in a --cluster file",
        "stage8_membership"},
       1},
      {{"transfer-leader ID",
        "transfer leadership to a node",
        "stage8_membership"},
       1},
  };
  return table;
}

// Returns an error if a given option belongs only to other commands than
// `spec`, and otherwise "".
std::string misplaced_option(const Options& given, const CommandSpec& spec) {
  for (const CommandSpec& other : all_commands()) {
    for (const std::string& option : other.options) {
      if (given.has(option) && !std::ranges::count(spec.options, option)) {
        return "--" + option + " goes with " + commands_with(option) + " only";
      }
    }
  }
  return "";
}

}  // namespace

std::vector<CommandSpec> client_commands(const std::string& stage) {
  std::vector<CommandSpec> commands = all_commands();
  std::erase_if(commands, [&](const CommandSpec& command) {
    return !command.is_in(stage);
  });
  for (CommandSpec& command : commands) command.help = command.help_in(stage);
  return commands;
}

std::string commands_with(const std::string& option) {
  std::string names;
  for (const CommandSpec& command : all_commands()) {
    if (!std::ranges::count(command.options, option)) continue;
    names += (names.empty() ? "" : ", ") + command.name;
  }
  const std::size_t last = names.rfind(", ");
  return last == names.npos ? names : names.replace(last, 2, " and ");
}

std::string command_complaint(const std::string& stage,
                              const Options& given,
                              const std::vector<std::string>& command) {
  const auto found =
      std::ranges::find(all_commands(), command.front(), &CommandSpec::name);
  const bool is_known = found != all_commands().end();
  const CommandSpec spec = is_known ? *found : CommandSpec{{"", "", ""}};
  const std::string misplaced = misplaced_option(given, spec);
  if (!misplaced.empty()) return misplaced;
  if (!is_known) {
    return "there is no command \"" + command.front() + "\"; --help lists them";
  }
  if (!spec.is_in(stage)) {
    return stage + " has no command " + spec.name + " yet; " + spec.since +
           " brings it";
  }
  if (spec.argument == "FILE" && command.back().empty()) {
    return "the FILE of " + spec.name +
           " is empty, like a variable that is not set";
  }
  if (spec.name == "add-member" && command.size() == 4) {
    for (const std::string& address : {command[2], command[3]}) {
      if (!is_address(address)) continue;  // the server says what is wrong
      const auto announced = check_announced(address);
      if (!announced) return announced.error().message;
    }
  }
  // --expect-absent stands in place of an argument.
  const bool expect_absent = given.has("expect-absent");
  const std::size_t arguments = command.size() - (expect_absent ? 0 : 1);
  if (spec.arguments_min <= arguments &&
      arguments <= spec.arguments_min + spec.arguments_more) {
    return "";
  }
  return "usage: " + spec.name + " " +
         (expect_absent ? "--expect-absent K NEW" : spec.argument);
}

}  // namespace raft
