#include "tests/sim/run/sim_arguments.h"

#include "common/program/options.h"
#include "common/program/user_directory.h"

namespace raft {
namespace {

// With these defaults, a search and its shrinking together take less than a
// minute.
constexpr std::uint64_t kSearchSeconds = 30;
constexpr std::uint64_t kShrinkSeconds = 15;

constexpr std::uint64_t kSecondsMax = 1'000'000;

std::string fault_names() {
  std::string names;
  for (std::string_view name : kFaultNames) {
    names += (names.empty() ? "" : ", ") + std::string(name);
  }
  return names;
}

std::vector<OptionSpec> option_specs() {
  const std::string since = "stage3_log_repl";
  return {
      {"guarantees-only",
       "Checks only what every correct variant of Raft guarantees, and not the "
       "paper's rules or our design. It uses every core, and both kinds of "
       "--faults.",
       since},
      {"seconds N",
       "With --guarantees-only, searches for N seconds (30, without --seeds).",
       since},
      {"seeds N", "Runs N seeds (1000).", since},
      {"seed N", "Begins with seed N. Without --seeds, runs only that.", since},
      {"faults KIND",
       "\"timed\" faults come at times that are drawn beforehand (default). "
       "\"aimed\" ones wait for moments such as an election or a commit.",
       since},
      {"trace", "Prints what happens in a run.", since},
      {"trace-file FILE",
       "Writes one run to FILE, as servers do with --trace. Then bazel run "
       "//tools:timeline -- FILE draws it.",
       since},
      {"shrink-seconds N",
       "Makes a failing run smaller for up to N seconds (15 with "
       "--guarantees-only, otherwise no limit).",
       since},
      {"no-shrink", "Does not make a failing run smaller.", since},
      {"nodes N", "Runs N nodes, 1 to 9.", since},
      {"chaos-ms N", "Ends the faults after N milliseconds.", since},
      {"clients N", "Runs N clients, 0 to 9.", since},
      {"events LIST",
       "Keeps only these events of the run's plan, as in 1,4-7, or none.",
       since},
      {"crash-at-change N:M",
       "Node N dies in the M-th change of its disk.",
       since},
      {"crash-at-message N:M", "Node N dies before its M-th message.", since},
      {"without A,B", "Leaves out these faults: " + fault_names() + ".", since},
      {"only A,B", "Leaves out all other faults; with none, all.", since},
      {"help", "Prints this.", since}};
}

// Sets each field whose option is given.
Result<void> read_numbers(const Options& given, SimArguments& arguments) {
  const struct {
    const char* name = "";
    std::uint64_t* field = nullptr;
    std::uint64_t min = 0;
    std::uint64_t max = 0;
  } numbers[] = {{"seed", &arguments.run.seed, 0, UINT64_MAX},
                 {"seeds", &arguments.seeds, 1, UINT64_MAX},
                 {"seconds", &arguments.seconds, 1, kSecondsMax},
                 {"shrink-seconds", &arguments.shrink_seconds, 1, kSecondsMax},
                 {"nodes", &arguments.run.nodes, 1, 9},
                 {"chaos-ms", &arguments.run.chaos_ms, 1, 600'000}};
  for (const auto& [name, field, min, max] : numbers) {
    const auto number = given.number(name, *field, min, max);
    if (!number) return failure(number.error().message);
    *field = *number;
  }
  if (given.has("clients")) {
    const auto clients = given.number("clients", 0, 0, 9);
    if (!clients) return failure(clients.error().message);
    arguments.run.clients = *clients;
  }
  return {};
}

Result<void> read_faults(const Options& given, SimOptions& run) {
  if (given.has("crash-at-change") && given.has("crash-at-message")) {
    return failure(
        "a run has one such crash: give --crash-at-change or "
        "--crash-at-message, not both");
  }
  // --without comes after --only, because it adds to what that leaves out.
  for (const std::string name : {"faults",
                                 "only",
                                 "without",
                                 "events",
                                 "crash-at-change",
                                 "crash-at-message"}) {
    if (!given.has(name)) continue;
    const std::string error =
        set_option(run, "--" + name, given.text(name, ""));
    if (!error.empty()) return failure(error);
  }
  return {};
}

// Fills in how long to run, if no option has said so.
Result<void> set_limits(SimArguments& arguments, bool has_seed) {
  const bool is_watched = arguments.is_traced || !arguments.trace_file.empty();
  const bool searches = arguments.run.is_guarantees_only && !is_watched;
  if (arguments.seconds > 0 && !searches) {
    return failure("--seconds needs --guarantees-only, and takes no trace");
  }
  if (!arguments.trace_file.empty() && arguments.seeds > 1) {
    return failure("--trace-file takes the run of one seed");
  }
  if (searches && arguments.shrink_seconds == 0) {
    arguments.shrink_seconds = kShrinkSeconds;
  }
  if (arguments.seeds > 0 || arguments.seconds > 0) return {};
  if (has_seed || is_watched) {
    arguments.seeds = 1;
  } else if (searches) {
    arguments.seconds = kSearchSeconds;
  } else {
    arguments.seeds = 1000;
  }
  return {};
}

}  // namespace

Result<SimArguments> parse_sim_arguments(
    const std::vector<std::string>& words) {
  const auto given = Options::parse(option_specs(), RAFT_STAGE, words);
  if (!given) return failure(given.error().message);
  if (!given->words().empty()) {
    return failure("\"" + given->words().front() +
                   "\" is no option; --help lists them");
  }
  SimArguments arguments{
      .run = {.is_guarantees_only = given->has("guarantees-only")},
      .names_faults = given->has("faults"),
      .is_traced = given->has("trace"),
      .shrinks = !given->has("no-shrink"),
      .wants_help = given->has("help")};
  if (given->has("trace-file")) {
    const std::string file = given->text("trace-file", "");
    if (file == "-") return failure("--trace-file takes a file");
    arguments.trace_file = in_user_directory(file);
  }
  Result<void> done = read_numbers(*given, arguments);
  if (done) done = read_faults(*given, arguments.run);
  if (done) done = set_limits(arguments, given->has("seed"));
  if (!done) return failure(done.error().message);
  return arguments;
}

std::string sim_help() {
  return help_text(
      option_specs(),
      RAFT_STAGE,
      "sim [OPTION]...",
      "Runs a whole cluster under random faults, once for each seed. Ends with "
      "status 1\n"
      "at the first seed that fails. It then prints a receipt, or with\n"
      "--guarantees-only the story of the run. Status 3: a history could not "
      "be judged.\n"
      "A receipt has the options from --nodes on, which make the failing run "
      "smaller.");
}

}  // namespace raft
