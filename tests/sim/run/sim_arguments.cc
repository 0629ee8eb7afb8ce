#include "tests/sim/run/sim_arguments.h"

#include <cstdio>
#include <cstdlib>

#include "common/number.h"
#include "common/program/user_directory.h"

namespace raft {
namespace {

// With these defaults, a search and its shrinking together take less than a
// minute.
constexpr std::uint64_t kSearchSeconds = 30;
constexpr std::uint64_t kShrinkSeconds = 15;

constexpr std::uint64_t kSecondsMax = 1'000'000;

// Sets `seconds` to the option's value. Returns an error, or "".
std::string set_seconds(std::uint64_t& seconds,
                        const std::string& option,
                        std::string_view value) {
  seconds = number_in(value).value_or(0);
  if (seconds > 0 && seconds <= kSecondsMax) return "";
  return option + " takes a number from 1 to " + std::to_string(kSecondsMax);
}

// Fills in how long to run, if no option has said so.
void set_limits(SimArguments& arguments, bool has_seed) {
  const bool is_watched = arguments.is_traced || !arguments.trace_file.empty();
  const bool searches = arguments.run.is_guarantees_only && !is_watched;
  if (arguments.seconds > 0 && !searches) {
    arguments.error = "--seconds needs --guarantees-only, and takes no trace";
  }
  if (!arguments.trace_file.empty() && arguments.seeds > 1) {
    arguments.error = "--trace-file takes the run of one seed";
  }
  if (searches && arguments.shrink_seconds == 0) {
    arguments.shrink_seconds = kShrinkSeconds;
  }
  if (arguments.seeds > 0 || arguments.seconds > 0) return;
  if (has_seed || is_watched) {
    arguments.seeds = 1;
  } else if (searches) {
    arguments.seconds = kSearchSeconds;
  } else {
    arguments.seeds = 1000;
  }
}

}  // namespace

SimArguments parse_sim_arguments(int argc, char** argv) {
  SimArguments arguments;
  bool has_seed = false;
  for (int i = 1; i < argc && arguments.error.empty(); ++i) {
    const std::string option = argv[i];
    if (option == "--help") {
      arguments.wants_help = true;
    } else if (option == "--trace") {
      arguments.is_traced = true;
    } else if (option == "--trace-file" && i + 1 < argc) {
      const std::string file = argv[++i];
      arguments.trace_file = in_user_directory(file);
      if (file.empty() || file == "-") {
        arguments.error = "--trace-file takes a file";
      }
    } else if (option == "--guarantees-only") {
      arguments.run.is_guarantees_only = true;
    } else if (option == "--no-shrink") {
      arguments.shrinks = false;
    } else if (option == "--seeds" && i + 1 < argc) {
      char* end = nullptr;
      arguments.seeds = std::strtoull(argv[++i], &end, 10);
      if (*end != '\0' || arguments.seeds == 0) {
        arguments.error = "--seeds takes a number above 0";
      }
    } else if (option == "--seconds" && i + 1 < argc) {
      arguments.error = set_seconds(arguments.seconds, option, argv[++i]);
    } else if (option == "--shrink-seconds" && i + 1 < argc) {
      arguments.error =
          set_seconds(arguments.shrink_seconds, option, argv[++i]);
    } else if (i + 1 < argc) {
      has_seed = has_seed || option == "--seed";
      if (option == "--faults") arguments.names_faults = true;
      arguments.error = set_option(arguments.run, option, argv[++i]);
    } else {
      arguments.error = "what is " + option + "? See --help";
    }
  }
  if (arguments.error.empty()) set_limits(arguments, has_seed);
  return arguments;
}

void print_sim_usage() {
  std::string faults;
  for (std::string_view name : kFaultNames) {
    faults += (faults.empty() ? "" : ",") + std::string(name);
  }
  std::printf(
      "usage: sim [OPTION]...\n"
      "  --guarantees-only  check only what every correct variant of Raft\n"
      "                  guarantees, and not the paper's rules or our design.\n"
      "                  It uses every core, and both kinds of --faults\n"
      "  --seconds N     with that: search for N seconds (30, without "
      "--seeds)\n"
      "  --seeds N       run N seeds (1000)\n"
      "  --seed N        begin with seed N; without --seeds, run only that\n"
      "  --faults timed  faults come at times that are drawn beforehand "
      "(default)\n"
      "  --faults aimed  they wait for moments such as an election or a "
      "commit\n"
      "  --trace         print what happens in a run\n"
      "  --trace-file F  write one run to F, as servers do with --trace; then\n"
      "                  bazel run //tools:timeline -- F draws it\n"
      "  --shrink-seconds N  make a failing run smaller for up to N seconds\n"
      "                  (15 with --guarantees-only, otherwise no limit)\n"
      "  --no-shrink     do not make a failing run smaller\n"
      "What a run leaves out, as the receipt of a failing one says:\n"
      "  --nodes N       as many nodes, 1 to 9\n"
      "  --chaos-ms N    faults for so long\n"
      "  --clients N     as many clients, 0 to 9\n"
      "  --events 1,4-7  only these events of its plan, or none\n"
      "  --crash-at-change N:M   node N dies in the M-th change of its disk\n"
      "  --crash-at-message N:M  node N dies before its M-th message\n"
      "  --without A,B   these of the faults %s\n"
      "  --only A,B      all of the faults but these, or none of them\n"
      "Ends with status 1 at the first seed that fails. It then prints a "
      "receipt, or with\n"
      "--guarantees-only the story of the run. Status 3: a history could not "
      "be judged.\n",
      faults.c_str());
}

}  // namespace raft
