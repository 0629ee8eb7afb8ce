#include "tests/sim/run/sim_seeds.h"

#include <csignal>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/check.h"
#include "tests/sim/parts/history_judge.h"

namespace raft {
namespace {

// A factor for the limit on a run's CPU time. The same run takes far longer
// without optimization, as for gdb and coverage, or with a sanitizer.
#if !defined(__OPTIMIZE__) || defined(__SANITIZE_ADDRESS__) || \
    defined(__SANITIZE_THREAD__)
constexpr std::uint64_t kSlowdown = 10;
#else
constexpr std::uint64_t kSlowdown = 1;
#endif

std::vector<std::uint64_t SimReport::*> fields() {
  return {&SimReport::trace_hash,
          &SimReport::committed,
          &SimReport::terms,
          &SimReport::steps,
          &SimReport::crashes,
          &SimReport::delivered,
          &SimReport::refusals,
          &SimReport::overwrites,
          &SimReport::writes,
          &SimReport::reads,
          &SimReport::snapshots,
          &SimReport::installs,
          &SimReport::changes,
          &SimReport::ends,
          &SimReport::new_disks,
          &SimReport::undecided};
}

constexpr MomentCounts SimReport::*kMomentFields[] = {&SimReport::moments,
                                                      &SimReport::aimed_at};

void write_report(const SimReport& report, std::ostream& text) {
  for (auto field : fields()) text << " " << report.*field;
  for (auto counts : kMomentFields) {
    for (const std::uint64_t one : report.*counts) text << " " << one;
  }
}

SimReport read_report(std::istream& text) {
  SimReport report;
  for (auto field : fields()) text >> report.*field;
  for (auto counts : kMomentFields) {
    for (std::uint64_t& one : report.*counts) text >> one;
  }
  return report;
}

// Writes a line for each seed that has ended, and what it has found.
void run_all(SimOptions options, std::uint64_t count, const std::string& file) {
  std::ofstream results(file);
  for (; count > 0; --count, ++options.seed) {
    limit_time_of_run(options);
    try {
      Sim sim(options);
      const SimReport report = run_and_judge(sim);
      results << "ok";
      write_report(report, results);
      results << std::endl;
    } catch (const Violation& violation) {
      results << "violates " << violation.property << '\n' << violation.detail;
      return;
    }
  }
}

std::string last_line(std::string text) {
  while (text.ends_with('\n')) text.pop_back();
  return text.substr(text.rfind('\n') + 1);
}

}  // namespace

SimReport run_and_judge(Sim& sim) {
  SimReport report = sim.run();
  const HistoryVerdict verdict = judge_history(sim.history());
  if (verdict.kind == HistoryVerdict::Kind::kNotLinearizable) {
    violate(guarantees::kLinearizability,
            contradiction_in(verdict.evidence),
            {.node = verdict.evidence.back().responder,
             .operations = verdict.evidence});
  }
  if (verdict.kind == HistoryVerdict::Kind::kUndecided) report.undecided = 1;
  return report;
}

void add(SimReport& sum, const SimReport& report) {
  const std::uint64_t hash = Random({sum.trace_hash, report.trace_hash}).next();
  for (auto field : fields()) sum.*field += report.*field;
  for (auto counts : kMomentFields) {
    for (std::size_t i = 0; i < kMomentNames.size(); ++i) {
      (sum.*counts)[i] += (report.*counts)[i];
    }
  }
  sum.trace_hash = hash;
}

void limit_time_of_run(const SimOptions& options, std::uint64_t factor) {
  // A usual run takes some milliseconds. A stuck cluster's can take 15 seconds
  // on a busy machine, because it goes on until the deadline for liveness.
  const auto seconds =
      static_cast<time_t>(factor * kSlowdown * (60 + options.chaos_ms / 100));
  const itimerval timer{.it_interval = {},
                        .it_value = {.tv_sec = seconds, .tv_usec = 0}};
  CHECK(::setitimer(ITIMER_PROF, &timer, nullptr) == 0);
}

SeedsProcess::SeedsProcess(const SimOptions& options, std::uint64_t count)
    : options_(options), count_(count) {
  std::fflush(nullptr);  // or the child may print it again
  child_ = ::fork();
  CHECK(child_ >= 0);
  if (child_ > 0) return;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const rlimit no_core{};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const int errors = ::creat(directory_.file("errors").c_str(), 0600);
  CHECK(::dup2(errors, STDERR_FILENO) >= 0);
  run_all(options, count, directory_.file("results"));
  std::_Exit(0);
}

SeedsProcess::~SeedsProcess() {
  if (child_ == 0) return;
  ::kill(child_, SIGKILL);
  wait_for_end();
}

SeedsReport SeedsProcess::finish() {
  const int status = wait_for_end();
  std::ifstream results(directory_.file("results"));
  SeedsReport report;
  std::string word;
  while (results >> word && word == "ok") {
    add(report.sum, read_report(results));
    ++report.done;
  }
  if (report.done == count_) return report;
  Failure failure{.options = options_};
  failure.options.seed += report.done;
  if (word == "violates") {
    std::getline(results >> std::ws, failure.violation.property);
    std::getline(results, failure.violation.detail);
  } else {
    failure.violation = cause_of_death(status);
  }
  report.failure = failure;
  return report;
}

// Returns the status of waitpid().
int SeedsProcess::wait_for_end() {
  int status = 0;
  CHECK(::waitpid(child_, &status, 0) == child_);
  child_ = 0;
  return status;
}

Violation SeedsProcess::cause_of_death(int status) const {
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (signal == SIGPROF) {
    return {.property = kEndless,
            .detail =
                "it has used up its CPU time. Look for an endless loop, or for "
                "messages that multiply"};
  }
  // A CHECK aborts, and fatal() exits. Both say why.
  const bool has_said_why = signal == SIGABRT || signal == 0;
  return {.property = kCheckFailed,
          .detail = has_said_why
                        ? last_line(text_of_file(directory_.file("errors")))
                        : std::string("the process ends by a signal: ") +
                              ::strsignal(signal)};
}

SeedsReport run_seeds(SimOptions options, std::uint64_t count) {
  return SeedsProcess(options, count).finish();
}

std::string receipt(const Failure& failure) {
  const Violation& violation = failure.violation;
  std::string text =
      verdict_of(failure.options.seed, violation) + ": " + violation.detail +
      "; replay, or draw with --trace-file FILE: bazel run //" RAFT_STAGE
      ":sim -- --trace " +
      text_of(failure.options) + "\n";
  if (violation.departs_from_rule()) {
    text +=
        "A correct variant may depart from a rule. --guarantees-only checks "
        "for harm.\n";
  }
  return text;
}

}  // namespace raft
