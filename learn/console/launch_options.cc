#include "learn/console/launch_options.h"

#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>

#include "common/check.h"
#include "common/json.h"
#include "common/program/options.h"
#include "common/server/announce.h"
#include "common/shell_words.h"

namespace raft {
namespace {

// Removes from the nodes' command the options that the console sets itself,
// because it restarts nodes, and starts clusters of other sizes.
ConsoleOptions console_options(const ServerOptions& options,
                               const LocalCluster& local) {
  ConsoleOptions console{.stage = options.stage,
                         .cluster = options.cluster,
                         .command = without_options(local.command,
                                                    {"accept-responses",
                                                     "console",
                                                     "data-dir",
                                                     "election-timeout-ms",
                                                     "enable-faults",
                                                     "nodes",
                                                     "restore",
                                                     "snapshot-log-bytes"}),
                         .nodes_get_join = options.join,
                         .base_port = base_port_of(options.cluster)};
  // The nodes log only errors, so that the page's address stays in sight.
  if (!options.log_level) {
    console.command.insert(console.command.end(), {"--log-level", "error"});
  }
  // A node gets `first_options` only at its first start, because they restore a
  // backup. For --accept-responses, see docs/own_machine.md.
  if (!options.restore_file.empty()) {
    console.first_options = {"--restore", options.restore_file};
  }
  if (options.accepts_responses) {
    console.first_options.emplace_back("--accept-responses");
  }
  const TimeoutRange& timeout = options.election_timeout;
  console.election_timeout_ms =
      std::to_string(timeout.min_ms) + ":" + std::to_string(timeout.max_ms);
  console.snapshot_log_bytes = options.snapshot_log_bytes;
  console.heartbeat_ms = static_cast<std::uint64_t>(options.heartbeat_ms);
  return console;
}

// Empty if the variable is not set.
std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

// The command that runs `program` again, without its options. It starts in the
// user's directory, because options may name files relative to that.
std::string typed_program(const std::string& program,
                          const std::string& stage) {
  std::error_code error;  // then the path is empty
  std::string directory = variable("BUILD_WORKING_DIRECTORY");
  if (directory.empty()) directory = std::filesystem::current_path(error);
  std::string command = "cd " + raft::quoted(directory) + " && ";
  // Only `bazel run` sets this variable.
  const std::string workspace = variable("BUILD_WORKSPACE_DIRECTORY");
  if (!workspace.empty() && program.ends_with("/" + stage + "/server")) {
    return (directory == workspace ? "" : command) + bazel_run(stage, "server");
  }
  // ./play --node and --relay tell the server of the learner's program.
  for (const char* const name : {"RAFT_OWN_NODE", "RAFT_OWN_PROGRAM"}) {
    if (variable(name).empty()) continue;
    command += std::string(name) + "=" + raft::quoted(variable(name)) + " ";
  }
  return command + quoted(program);
}

std::filesystem::path temporary_directory() {
  std::error_code error;
  auto path = std::filesystem::temp_directory_path(error);
  if (error) {
    fatal("cannot use the directory for temporary files: " + error.message() +
          "; nothing was changed. Correct TMPDIR, or give --data-dir");
  }
  return path;
}

}  // namespace

ServerOptions launched_options(int& argc, char**& argv) {
  // A server without --id executes this program. It inserts a JSON argument
  // with its stage, and with the members if its data directory has stored them.
  const auto more = JsonObject::parse(argc > 1 ? argv[1] : "");
  if (!more || !more->has("stage")) {
    fatal("start a stage's server without --id, and it starts this program");
  }
  argv[1] = argv[0];
  ServerOptions options =
      parse_server_options(*more->string("stage"), --argc, ++argv);
  const auto members = more->objects("members");
  if (!members) return options;
  options.has_stored_addresses = true;
  options.join = *more->boolean("join");
  options.cluster.nodes.clear();
  for (const JsonObject& member : *members) {
    options.cluster.nodes.push_back(*node_in(member));
  }
  options.cluster.leader = options.cluster.nodes.front().id;
  return options;
}

LocalCluster local_cluster(const ServerOptions& options,
                           int argc,
                           char** argv) {
  LocalCluster local{.cluster = options.cluster,
                     .command = {argv, argv + argc}};
  const NodeAddress* leader = options.cluster.find(options.cluster.leader);
  local.nodes_get_join = options.join;
  local.has_stored_addresses = options.has_stored_addresses;
  local.has_fixed_leader = !stage_has(options.stage, "elections");
  local.data_dir = options.data_dir;
  // Without --data-dir, a local cluster starts with an empty state each time.
  if (stage_has(options.stage, "log") && options.data_dir.empty()) {
    local.temporary_data_dir =
        temporary_directory() / (options.stage + "-XXXXXX");
  }
  // A command that the launcher suggests to the user.
  local.client_command = client_command(options, leader->client);
  local.typed_program = typed_program(argv[0], options.stage);
  if (options.console) local.console = console_options(options, local);
  return local;
}

}  // namespace raft
