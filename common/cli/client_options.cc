#include "common/cli/client_options.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <unistd.h>

#include <Poco/StringTokenizer.h>

#include "common/cluster/cluster.h"
#include "common/files/text_file.h"
#include "common/json.h"
#include "common/program/options.h"
#include "common/program/output.h"
#include "common/program/read_tls_options.h"
#include "common/program/user_directory.h"
#include "common/program/version.h"

namespace raft {
namespace {

const std::vector<OptionSpec>& specs() {
  static const std::string kTimeoutHelp =
      "Timeout for the whole command, in milliseconds; bench: for each "
      "request (10000).";
  static const std::string kBackupAdvice =
      "For a backup, stop the nodes, start that stage's server with a copy of "
      "their --data-dir, and use its client";
  static const std::vector<OptionSpec> table = {
      OptionSpec("server HOST:PORT", "The server.", "stage0_kv")
          .from(
              "stage4_cluster_client",
              "The server, or a comma-separated list of a cluster's servers."),
      OptionSpec("base-port P",
                 "Ask the built-in address: port P+1 of 127.0.0.1 (7000).",
                 "stage0_kv")
          .from("stage4_cluster_client",
                "Ask the built-in addresses: ports P+1 to P+N of 127.0.0.1 "
                "(7000)."),
      {"nodes N",
       "How many built-in addresses there are (5).",
       "stage4_cluster_client"},
      OptionSpec("cluster FILE",
                 "Ask the servers of this JSON file ($RAFT_CLUSTER).",
                 "stage4_cluster_client")
          .from("stage8_membership",
                "Ask the servers of this JSON file ($RAFT_CLUSTER; for "
                "raft-client also /etc/raft-kv/cluster.json)."),
      {"json", "Print the server's raw response.", "stage0_kv"},
      {"table",
       "With status: all nodes in a table, as on a terminal without --server "
       "and --json.",
       "stage4_cluster_client"},
      {"expect-absent",
       "With cas, in place of EXPECTED: the key must be absent.",
       "stage0_kv"},
      {"file FILE",
       "With put and cas: read the new value from FILE; - is stdin.",
       "stage0_kv"},
      OptionSpec("output FILE",
                 "With snapshot: save a backup in FILE; - is stdout. In a "
                 "directory, it gets a timestamped name.",
                 "stage8_membership")
          .advise("stage7_compaction", kBackupAdvice),
      OptionSpec("keep N",
                 "With snapshot and a directory in --output: after saving, "
                 "delete all but the cluster's latest N backups there.",
                 "stage8_membership")
          .advise("stage7_compaction", kBackupAdvice),
      OptionSpec("stale",
                 "With snapshot: save one server's whole log, even without a "
                 "quorum. Of several servers, use the most up-to-date.",
                 "stage8_membership")
          .advise("stage7_compaction", kBackupAdvice),
      {"prefix",
       "With watch: all keys that begin with K.",
       "stage8_membership"},
      {"ttl-s N",
       "With put, cas: the key expires after N seconds, unless it is written "
       "again. With lock: the lease, which outlasts this client if it dies "
       "(10).",
       "stage8_membership"},
      OptionSpec("timeout-ms N", kTimeoutHelp, "stage1_client")
          .from("stage8_membership",
                kTimeoutHelp +
                    " Membership changes, leadership transfers and waiting "
                    "for a lock have none by default; the locked COMMAND and "
                    "a watch never have one. A backup may take longer while "
                    "its bytes arrive."),
      {"tls-ca FILE",
       "The servers' certificate authority (PEM); turns on TLS. This and the "
       "next two default to $RAFT_TLS_CA, $RAFT_TLS_CERT and $RAFT_TLS_KEY.",
       "stage8_membership"},
      {"tls-cert FILE",
       "This client's certificate, for mutual TLS.",
       "stage8_membership"},
      {"tls-key FILE",
       "Its key (in the file of --tls-cert).",
       "stage8_membership"},
      {"op OP", "bench: put, get or mixed (put).", "stage0_kv"},
      {"seconds N", "bench: how long (10).", "stage0_kv"},
      {"connections N", "bench: concurrent clients (64).", "stage0_kv"},
      {"keys N", "bench: different keys (10000).", "stage0_kv"},
      {"value-bytes N", "bench: size of a value (32).", "stage0_kv"},
      {"pipeline N",
       "bench: requests that each client sends without waiting (1).",
       "stage4_cluster_client"},
      {"version", "Print the version and exit.", "stage0_kv"},
      {"help", "Print this text and exit.", "stage0_kv"},
  };
  return table;
}

template <typename T>
T value_or_die(const Result<T>& result) {
  if (!result) usage_error(result.error().message);
  return *result;
}

std::string about(const std::string& stage) {
  std::string text = "Commands:\n";
  for (const CommandSpec& command : client_commands(stage)) {
    std::string line = "  " + command.name + " " + command.argument;
    line.resize(std::max<std::size_t>(line.size(), 22), ' ');
    text += line + " " + command.help + "\n";
  }
  if (stage_has(stage, "prompt")) {
    text += "Without a command: an interactive prompt.\n";
  }
  return text +
         "\nExit status: 0 done, 1 not found or cas mismatch, 2 usage or bad "
         "request,\n3 certainly not applied, 4 outcome unknown, 5 done, but "
         "its output was lost.";
}

BenchOptions bench_options(const Options& options) {
  BenchOptions bench{.op = options.text("op", "put")};
  if (bench.op != "put" && bench.op != "get" && bench.op != "mixed") {
    usage_error("--op must be put, get or mixed, not \"" + bench.op + "\"");
  }
  bench.seconds = static_cast<std::int64_t>(
      value_or_die(options.number("seconds", 10, 1, 86'400)));
  bench.connections = static_cast<int>(
      value_or_die(options.number("connections", 64, 1, 1000)));
  bench.keys = value_or_die(options.number("keys", 10'000, 1, 100'000'000));
  bench.value_bytes =
      value_or_die(options.number("value-bytes", 32, 0, 1024 * 1024));
  bench.pipeline = value_or_die(options.number("pipeline", 1, 1, 1000));
  return bench;
}

// The addresses in a comma-separated list. Of a wrong one the user learns now,
// and not by attempts to reach it until the time is up.
std::vector<std::string> servers_in(const std::string& list) {
  const Poco::StringTokenizer servers(list, ",");
  if (servers.count() > 0 && std::ranges::all_of(servers, is_address)) {
    return {servers.begin(), servers.end()};
  }
  usage_error(
      "--server must be HOST:PORT or [IPV6]:PORT, or several of them with "
      "commas, not \"" +
      list + "\"");
}

// The user may name the servers in only one of three ways.
void check_exclusions(const Options& options) {
  const std::vector<std::vector<std::string>> ways = {
      {"server"}, {"cluster"}, {"base-port", "nodes"}};
  std::string given;
  for (const auto& way : ways) {
    const auto found = std::ranges::find_if(
        way, [&](const std::string& name) { return options.has(name); });
    if (found == way.end()) continue;
    if (!given.empty()) {
      usage_error("--" + given + " and --" + *found + " exclude each other");
    }
    given = *found;
  }
}

std::string cluster_file_of(const Options& options,
                            const std::string& stage,
                            const std::string& client) {
  if (options.has("cluster")) {
    return in_user_directory(options.text("cluster", ""));
  }
  const bool has_servers =
      options.has("server") || options.has("nodes") || options.has("base-port");
  if (has_servers || !stage_has(stage, "sessions")) return "";
  return default_cluster_file(client);
}

void read_servers(const Options& options,
                  const std::string& stage,
                  const std::string& client,
                  ClientOptions& result) {
  const bool knows_all = stage_has(stage, "sessions");
  check_exclusions(options);
  const std::string list = options.text("server", "");
  if (!knows_all && list.contains(',')) {
    usage_error("--server takes one address in " + stage +
                "; stage4_cluster_client brings lists");
  }
  if (options.has("server")) {
    result.servers = servers_in(list);
    return;
  }
  const auto nodes = value_or_die(options.number("nodes", 5, 1, kNodesMax));
  const std::uint64_t count = knows_all ? nodes : 1;
  const auto base_port =
      value_or_die(options.number("base-port", 7000, 0, 65535 - count));
  const std::string file = cluster_file_of(options, stage, client);
  const Cluster cluster = file.empty() ? built_in_cluster(count, base_port)
                                       : value_or_die(read_cluster(file));
  if (!file.empty()) result.cluster_id = cluster.cluster_id;
  for (const NodeAddress& node : cluster.nodes) {
    result.servers.push_back(node.client);
  }
}

// A program reads the server's own words, and a person looks at all nodes.
bool shows_table(const Options& options, const std::string& stage) {
  return stage_has(stage, "sessions") && isatty(STDOUT_FILENO) &&
         !options.has("server");
}

std::string file_or_stream(const Options& options, const std::string& name) {
  if (!options.has(name)) return "";
  return in_user_directory_or_stream(options.text(name, ""));
}

// Adds the command in `given` and its options to `result`. Without a command,
// the options count for all lines of a prompt.
Result<ClientOptions> add_command(const std::string& stage,
                                  const Options& given,
                                  ClientOptions result) {
  result.command = given.words();
  if (given.has("file")) result.command.emplace_back();  // the value comes last
  if (!result.command.empty()) {
    const auto complaint = command_complaint(stage, given, result.command);
    const std::string& option = given.option_among_words();
    if (!complaint.empty()) {
      return failure(complaint + (option.empty() ? "" : if_a_word(option)));
    }
  }
  if (given.has("ttl-s")) {
    const auto ttl_s = given.number("ttl-s", 1, 1, 86'400);
    if (!ttl_s) return std::unexpected(ttl_s.error());
    result.ttl_s = static_cast<std::int64_t>(*ttl_s);
  }
  result.json = result.json || given.has("json");
  result.table = given.has("table") || (result.table && !given.has("json"));
  result.expect_absent = given.has("expect-absent");
  result.value_file = file_or_stream(given, "file");
  result.output_file = file_or_stream(given, "output");
  if (is_stdout(result.output_file) && isatty(STDOUT_FILENO)) {
    return failure(
        "a backup is not for a terminal; redirect it, or give --output a FILE");
  }
  const auto keep = given.number("keep", 0, 1, 1'000'000);
  if (!keep) return std::unexpected(keep.error());
  result.keep = *keep;
  std::error_code error;
  if (result.keep > 0 &&
      !std::filesystem::is_directory(result.output_file, error)) {
    return failure("--keep needs an existing directory in --output" +
                   (given.has("output") ? ", not " + result.output_file : ""));
  }
  result.stale = given.has("stale");
  result.prefix = given.has("prefix");
  return result;
}

}  // namespace

void usage_error(const std::string& message) {
  std::fprintf(stderr, "error: %s\n", message.c_str());
  std::exit(exit_status(Outcome::kBadRequest));
}

Result<ClientOptions> parse_command(const std::string& stage,
                                    const std::vector<std::string>& words,
                                    const ClientOptions& options) {
  const auto given = Options::parse(specs(), stage, words);
  if (!given) return std::unexpected(given.error());
  if (given->words().empty()) return failure("a command is missing");
  for (const OptionSpec& spec : specs()) {
    const bool is_of_command =
        spec.name == "json" || !commands_with(spec.name).empty();
    if (is_of_command || !given->has(spec.name)) continue;
    return failure("--" + spec.name + " is for the command line only");
  }
  return add_command(stage, *given, options);
}

std::vector<std::string> typed_words(const std::string& stage,
                                     std::vector<std::string> words) {
  if (std::ranges::count(words, "--") || parse_command(stage, words)) {
    return words;
  }
  words.insert(words.begin(), "--");
  if (!parse_command(stage, words)) words.erase(words.begin());
  return words;
}

Result<std::string> read_value(const std::string& file) {
  constexpr std::size_t kValueBytesMax = 1024 * 1024;
  const auto value = read_file_or_stdin(file, kValueBytesMax);
  if (!value)
    return failure("cannot read a value from " + value.error().message);
  // A server would count the bytes of the request, and not those of the file.
  if (const auto at = first_bad_utf8(*value)) {
    return failure("cannot read a value from " +
                   (file == "-" ? "stdin" : file) + ": not UTF-8 at byte " +
                   std::to_string(*at));
  }
  return value;
}

std::string default_cluster_file(const std::string& client,
                                 const std::string& root) {
  const char* file = std::getenv("RAFT_CLUSTER");
  if (file != nullptr && *file != '\0') return in_user_directory(file);
  // The clients of the course mean the cluster that is built in, also on a
  // machine with a store that is in use.
  if (std::filesystem::path(client).filename() != "raft-client") return "";
  const std::string installed =
      std::filesystem::path(root) / "etc/raft-kv/cluster.json";
  return access(installed.c_str(), F_OK) == 0 ? installed : "";
}

ClientOptions parse_client_options(const std::string& stage,
                                   int argc,
                                   char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  const auto options = value_or_die(Options::parse(specs(), stage, arguments));
  if (options.has("help")) {
    std::printf("%s",
                help_text(specs(),
                          stage,
                          "client [options] COMMAND [arguments]",
                          about(stage))
                    .c_str());
    std::exit(end_output(0));
  }
  if (options.has("version")) {
    print_version(stage);
    std::exit(end_output(0));
  }
  ClientOptions result{.table = shows_table(options, stage),
                       .bench = bench_options(options)};
  if (stage_has(stage, "tls")) {
    result.tls = value_or_die(client_tls_options(options));
  }
  read_servers(options, stage, argv[0], result);
  result.timeout_ms = static_cast<std::int64_t>(
      value_or_die(options.number("timeout-ms", 10'000, 1, 86'400'000)));
  result.bench.timeout_ms = result.timeout_ms;
  // New members need their time to catch up, and the owner of a lock to finish.
  constexpr std::int64_t kYearMs = 365 * 86'400'000LL;
  result.change_timeout_ms =
      options.has("timeout-ms") ? result.timeout_ms : kYearMs;
  result = value_or_die(add_command(stage, options, result));
  if (result.command.empty() && !stage_has(stage, "prompt")) {
    usage_error(
        "a command is missing; --help lists them (stage1_client "
        "brings the interactive prompt)");
  }
  if (!result.value_file.empty()) {
    result.command.back() = value_or_die(read_value(result.value_file));
  }
  return result;
}

}  // namespace raft
