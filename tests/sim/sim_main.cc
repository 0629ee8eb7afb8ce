// Runs the simulator on any number of seeds; usage() says how.
#include <cstdio>
#include <cstdlib>
#include <string>

#include "common/number.h"
#include "common/program/output.h"
#include "common/program/user_directory.h"
#include "tests/sim/counterexample.h"
#include "tests/sim/sim_search.h"
#include "tests/sim/sim_seeds.h"
#include "tests/sim/sim_simplest.h"

namespace {

constexpr std::uint64_t kSeedsAProgressLine = 100;
constexpr std::uint64_t kSearchSeconds = 30;
constexpr std::uint64_t kSearchSecondsMax = 1'000'000;

struct Arguments {
  raft::SimOptions run = {};
  std::uint64_t seeds = 0;  // 0: no limit, for it searches for a time
  std::uint64_t seconds = 0;  // 0: no limit
  bool names_faults = false;  // by --faults
  bool is_traced = false;
  std::string trace_file = {};
  bool shrinks = true;
  bool wants_help = false;
  std::string error = {};
};

void print_usage() {
  std::string faults;
  for (std::string_view name : raft::kFaultNames) {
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

// Fills in how long to run, if no option has said so.
void set_limits(Arguments& arguments, bool has_seed) {
  const bool is_watched = arguments.is_traced || !arguments.trace_file.empty();
  const bool searches = arguments.run.is_guarantees_only && !is_watched;
  if (arguments.seconds > 0 && !searches) {
    arguments.error = "--seconds needs --guarantees-only, and takes no trace";
  }
  if (!arguments.trace_file.empty() && arguments.seeds > 1) {
    arguments.error = "--trace-file takes the run of one seed";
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

Arguments parse(int argc, char** argv) {
  Arguments arguments;
  bool has_seed = false;
  for (int i = 1; i < argc && arguments.error.empty(); ++i) {
    const std::string option = argv[i];
    if (option == "--help") {
      arguments.wants_help = true;
    } else if (option == "--trace") {
      arguments.is_traced = true;
    } else if (option == "--trace-file" && i + 1 < argc) {
      const std::string file = argv[++i];
      arguments.trace_file = raft::in_user_directory(file);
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
      arguments.seconds = raft::number_in(argv[++i]).value_or(0);
      if (arguments.seconds == 0 || arguments.seconds > kSearchSecondsMax) {
        arguments.error = "--seconds takes a number from 1 to 1000000";
      }
    } else if (i + 1 < argc) {
      has_seed = has_seed || option == "--seed";
      if (option == "--faults") arguments.names_faults = true;
      arguments.error = raft::set_option(arguments.run, option, argv[++i]);
    } else {
      arguments.error = "what is " + option + "? See --help";
    }
  }
  if (arguments.error.empty()) set_limits(arguments, has_seed);
  return arguments;
}

// In this process, so that the trace is seen.
int run_traced(const Arguments& arguments) {
  raft::SimOptions options = arguments.run;
  for (std::uint64_t i = 0; i < arguments.seeds; ++i, ++options.seed) {
    try {
      raft::Sim sim(options, arguments.is_traced, arguments.trace_file);
      const auto report = raft::run_and_judge(sim);
      std::printf("trace %016llx\n",
                  static_cast<unsigned long long>(report.trace_hash));
    } catch (const raft::Violation& violation) {
      std::fflush(stdout);
      std::fputs(raft::receipt({options, violation}).c_str(), stderr);
      return 1;
    }
  }
  return 0;
}

void print_progress(std::uint64_t done,
                    std::uint64_t seeds,
                    const raft::SimReport& sum) {
  std::printf(
      "%llu of %llu seeds: %llu writes, %llu reads, %llu committed, %llu "
      "terms, %llu crashes, %llu logs repaired, %llu snapshots, %llu "
      "installed, %llu changes of members, %llu new disks, %llu servers "
      "stopped for good\n",
      static_cast<unsigned long long>(done),
      static_cast<unsigned long long>(seeds),
      static_cast<unsigned long long>(sum.writes),
      static_cast<unsigned long long>(sum.reads),
      static_cast<unsigned long long>(sum.committed),
      static_cast<unsigned long long>(sum.terms),
      static_cast<unsigned long long>(sum.crashes),
      static_cast<unsigned long long>(sum.overwrites),
      static_cast<unsigned long long>(sum.snapshots),
      static_cast<unsigned long long>(sum.installs),
      static_cast<unsigned long long>(sum.changes),
      static_cast<unsigned long long>(sum.new_disks),
      static_cast<unsigned long long>(sum.ends));
  std::fflush(stdout);
}

int end_with_receipt(const Arguments& arguments, raft::Failure failure) {
  if (arguments.shrinks) {
    std::printf("seed %llu fails, and its run is made smaller now\n",
                static_cast<unsigned long long>(failure.options.seed));
    std::fflush(stdout);
    failure =
        raft::shrink(failure, raft::deadline_in_ms(raft::kShrinkTimeMaxMs));
  }
  std::fputs(raft::receipt(failure).c_str(), stderr);
  return 1;
}

int end_with_story(const Arguments& arguments,
                   const raft::SimSearch& search,
                   raft::Failure failure) {
  if (arguments.shrinks) {
    std::puts("A run has failed. Looking for a short counterexample.\n");
    std::fflush(stdout);
    failure = arguments.seeds == 1
                  ? raft::shrink(failure,
                                 raft::deadline_in_ms(raft::kShrinkTimeMaxMs))
                  : raft::simplest_failure(search, failure);
  }
  std::fputs(raft::counterexample(failure).c_str(), stderr);
  return 1;
}

int end_without_failure(const raft::SimReport& sum) {
  if (sum.undecided == 0) return 0;
  std::printf(
      "%s runs are undecided: the checker has given up on their histories.\n",
      std::to_string(sum.undecided).c_str());
  return 3;
}

// With all checks, on one core.
int run_in_order(const Arguments& arguments) {
  raft::SimOptions options = arguments.run;
  raft::SimReport sum;
  for (std::uint64_t done = 0; done < arguments.seeds;) {
    const auto report = raft::run_seeds(
        options, std::min(kSeedsAProgressLine, arguments.seeds - done));
    raft::add(sum, report.sum);
    if (report.failure) return end_with_receipt(arguments, *report.failure);
    done += report.done;
    options.seed += report.done;
    print_progress(done, arguments.seeds, sum);
  }
  std::puts("No check has failed. This is no proof: the runs are a sample.");
  return end_without_failure(sum);
}

int run_search(const Arguments& arguments) {
  raft::SimSearch search{.first = arguments.run,
                         .tries_both_kinds = !arguments.names_faults};
  if (arguments.seeds > 0) search.seeds_max = arguments.seeds;
  if (arguments.seconds > 0) {
    search.deadline =
        raft::Clock::now() + std::chrono::seconds(arguments.seconds);
    std::printf("Searching for up to %s s.\n",
                std::to_string(arguments.seconds).c_str());
  }
  const raft::SeedsReport report = raft::run_search(search);
  if (report.failure) return end_with_story(arguments, search, *report.failure);
  std::fputs(raft::summary_of(report).c_str(), stdout);
  return end_without_failure(report.sum);
}

}  // namespace

int main(int argc, char** argv) {
  const Arguments arguments = parse(argc, argv);
  if (!arguments.error.empty()) {
    std::fprintf(stderr, "error: %s\n", arguments.error.c_str());
    return 2;
  }
  if (arguments.wants_help) {
    print_usage();
    return 0;
  }
  if (arguments.is_traced || !arguments.trace_file.empty()) {
    return raft::end_output(run_traced(arguments));
  }
  return raft::end_output(arguments.run.is_guarantees_only
                              ? run_search(arguments)
                              : run_in_order(arguments));
}
