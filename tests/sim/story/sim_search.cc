#include "tests/sim/story/sim_search.h"

#include <algorithm>
#include <deque>
#include <iomanip>
#include <sstream>
#include <thread>

#include "tests/sim/story/paragraph.h"

namespace raft {
namespace {

// A process gets enough seeds to make up for its start, and few enough to stop
// soon.
constexpr std::uint64_t kSeedsPerProcess = 25;

// A broken rule shows far sooner than its harm, so a few seconds are enough.
constexpr std::uint64_t kSeedsWithRules = 400;

std::string table_of_moments(const SimReport& sum) {
  constexpr int kNameWidth = 40;
  constexpr int kNumberWidth = 12;
  std::ostringstream table;
  const auto add_row =
      [&](const auto& name, const auto& seen, const auto& hit) {
        table << "  " << std::left << std::setw(kNameWidth) << name
              << std::right << std::setw(kNumberWidth) << seen
              << std::setw(kNumberWidth) << hit << "\n";
      };
  add_row("moment", "occurred", "aimed at");
  for (const SimMoment moment : moments_of_stage()) {
    const std::size_t place = place_of(moment);
    add_row(kMomentNames[place], sum.moments[place], sum.aimed_at[place]);
  }
  return table.str();
}

// A run that is kLessAvailable waits for its whole deadline, and then judges no
// history. So more of them would hide violations.
void restart_without_minority(std::deque<SeedsProcess>& running) {
  for (std::size_t left = running.size(); left > 0; --left) {
    SimOptions options = running.front().options();
    options.without.insert(Fault::kMinorityDown);
    running.emplace_back(options, running.front().count());
    running.pop_front();
  }
}

}  // namespace

SearchReport run_search(SimSearch search) {
  // Run one more process than there are cores, because the processes are waited
  // for in order.
  const std::size_t processes_max = std::thread::hardware_concurrency() + 1;
  std::deque<SeedsProcess> running;
  std::uint64_t started = 0;  // seeds
  SearchReport all;
  while (!all.failure) {
    while (running.size() < processes_max && started < search.seeds_max &&
           Clock::now() < search.deadline) {
      const std::uint64_t count =
          std::min(kSeedsPerProcess, search.seeds_max - started);
      SimOptions options = search.first;
      options.seed += started;
      started += count;
      if (search.tries_both_kinds) {
        options.is_aimed = true;
        running.emplace_back(options, count);
        options.is_aimed = false;
      }
      running.emplace_back(options, count);
    }
    if (running.empty()) break;
    const SeedsReport report = running.front().finish();
    if (report.failure &&
        report.failure->violation.property == kLessAvailable) {
      all.less_available = report.failure;
      search.first.without.insert(Fault::kMinorityDown);
      restart_without_minority(running);
      continue;
    }
    running.pop_front();
    all.done += report.done;
    add(all.sum, report.sum);
    all.failure = report.failure;
  }
  return all;
}

std::string summary_of(const SeedsReport& report) {
  const std::uint64_t passed = report.done - report.sum.undecided;
  std::string text = "No guarantee was violated in " + std::to_string(passed) +
                     (passed == 1 ? " run" : " runs") + ".\n\n" +
                     table_of_moments(report.sum) + "\n";
  for (const SimMoment moment : moments_of_stage()) {
    if (report.sum.moments[place_of(moment)] > 0) continue;
    text +=
        "Never seen: " + std::string(kMomentNames[place_of(moment)]) + ".\n";
  }
  return text +
         "This is no proof: the runs are a sample, and may not even reach your "
         "change.\n";
}

std::optional<Failure> search_with_rules(SimSearch search) {
  search.first.is_guarantees_only = false;
  // Timed runs would now also have faults that Raft need not survive.
  search.first.is_aimed = true;
  search.tries_both_kinds = false;
  search.seeds_max = std::min(search.seeds_max, kSeedsWithRules);
  search.deadline = Deadline::max();
  return run_search(search).failure;
}

std::string note_on(const Failure& failure) {
  const Violation& violation = failure.violation;
  const std::string finding =
      violation.lacks_progress()
          ? "recovers from faults more slowly than the course's code must"
          : "departs from a rule, " + violation.property + ": " +
                violation.detail;
  return "\n" +
         paragraph(
             "Note: your code " + finding +
             ". That is no verdict, but the harm may be too rare for this "
             "search. Can you argue why it is safe? To see that run:") +
         "  bazel run //" RAFT_STAGE ":sim -- --trace " +
         text_of(failure.options) + "\n";
}

}  // namespace raft
