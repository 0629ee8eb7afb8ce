// Runs the simulator on any number of seeds; --help says how.
#include <cstdio>
#include <string>

#include "common/program/output.h"
#include "tests/sim/run/sim_arguments.h"
#include "tests/sim/run/sim_seeds.h"
#include "tests/sim/story/counterexample.h"
#include "tests/sim/story/sim_search.h"
#include "tests/sim/story/sim_simplest.h"

namespace {

using Arguments = raft::SimArguments;

constexpr std::uint64_t kSeedsAProgressLine = 100;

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
      if (violation.property != raft::kLessAvailable) return 1;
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

raft::Deadline deadline_in_seconds(std::uint64_t seconds) {
  if (seconds == 0) return raft::Deadline::max();
  return raft::Clock::now() + std::chrono::seconds(seconds);
}

int end_with_receipt(const Arguments& arguments, raft::Failure failure) {
  if (arguments.shrinks) {
    std::printf("seed %llu fails, and its run is made smaller now\n",
                static_cast<unsigned long long>(failure.options.seed));
    std::fflush(stdout);
    failure =
        raft::shrink(failure, deadline_in_seconds(arguments.shrink_seconds));
  }
  std::fputs(raft::receipt(failure).c_str(), stderr);
  return 1;
}

void tell_unavailability(const Arguments& arguments, raft::Failure failure) {
  if (arguments.shrinks) {
    failure =
        raft::shrink(failure, deadline_in_seconds(arguments.shrink_seconds));
  }
  std::printf("\n%s", raft::counterexample(failure).c_str());
}

int end_with_story(const Arguments& arguments,
                   const raft::SimSearch& search,
                   const raft::SearchReport& report,
                   raft::Failure failure) {
  if (arguments.shrinks) {
    std::puts("A run has failed. Looking for a short counterexample.\n");
    std::fflush(stdout);
    const auto deadline = deadline_in_seconds(arguments.shrink_seconds);
    failure = arguments.seeds == 1
                  ? raft::shrink(failure, deadline)
                  : raft::simplest_failure(search, failure, deadline);
  }
  std::fputs(raft::counterexample(failure).c_str(), stderr);
  const bool may_be_unreal =
      failure.violation.lacks_progress() && raft::has_invented_logs(failure);
  if (may_be_unreal && report.less_available) {
    std::puts(
        "\nThat run began with invented logs, so here is another finding.");
    tell_unavailability(arguments, *report.less_available);
  }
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
    search.deadline = deadline_in_seconds(arguments.seconds);
    std::printf("Searching for up to %s s.\n",
                std::to_string(arguments.seconds).c_str());
  }
  const raft::SearchReport report = raft::run_search(search);
  if (report.failure)
    return end_with_story(arguments, search, report, *report.failure);

  // One seed is a replay, and no search.
  search.seeds_max = report.done / (search.tries_both_kinds ? 2 : 1);
  const auto doubt =
      arguments.seeds == 1 ? std::nullopt : raft::search_with_rules(search);
  // These runs end differently, so they may still find harm.
  if (doubt && !doubt->violation.departs_from_rule() &&
      !doubt->violation.lacks_progress()) {
    return end_with_story(arguments, search, report, *doubt);
  }

  std::fputs(raft::summary_of(report).c_str(), stdout);
  if (report.less_available)
    tell_unavailability(arguments, *report.less_available);
  if (doubt) std::fputs(raft::note_on(*doubt).c_str(), stdout);
  return end_without_failure(report.sum);
}

}  // namespace

int main(int argc, char** argv) {
  const auto parsed = raft::parse_sim_arguments({argv + 1, argv + argc});
  if (!parsed) {
    std::fprintf(stderr, "error: %s\n", parsed.error().message.c_str());
    return 2;
  }
  const Arguments& arguments = *parsed;
  if (arguments.wants_help) {
    std::fputs(raft::sim_help().c_str(), stdout);
    return raft::end_output(0);
  }
  if (arguments.is_traced || !arguments.trace_file.empty()) {
    return raft::end_output(run_traced(arguments));
  }
  return raft::end_output(arguments.run.is_guarantees_only
                              ? run_search(arguments)
                              : run_in_order(arguments));
}
