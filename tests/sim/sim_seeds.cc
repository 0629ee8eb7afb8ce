#include "tests/sim/sim_seeds.h"

#include <fstream>

#include "tests/sim/history_judge.h"
#include "tests/support/death.h"
#include "tests/support/temporary_directory.h"

namespace raft {
namespace {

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

// Writes a line for each seed that has ended, and what it has found.
void run_all(SimOptions options, std::uint64_t count, const std::string& file) {
  std::ofstream results(file);
  for (; count > 0; --count, ++options.seed) {
    try {
      Sim sim(options);
      const SimReport report = run_and_judge(sim);
      results << "ok";
      for (auto field : fields()) results << " " << report.*field;
      for (auto counts : kMomentFields) {
        for (const std::uint64_t one : report.*counts) results << " " << one;
      }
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

SeedsReport run_seeds(SimOptions options, std::uint64_t count) {
  const TemporaryDirectory directory;
  const std::string file = directory.file("results");
  const std::string last_words =
      death_message([&] { run_all(options, count, file); });
  std::ifstream results(file);
  SeedsReport report;
  std::string word;
  while (results >> word && word == "ok") {
    SimReport run;
    for (auto field : fields()) results >> run.*field;
    for (auto counts : kMomentFields) {
      for (std::uint64_t& one : run.*counts) results >> one;
    }
    add(report.sum, run);
    ++report.done;
  }
  if (report.done == count) return report;
  options.seed += report.done;
  Violation violation{.property = kCheckFailed,
                      .detail = last_line(last_words)};
  if (word == "violates") {
    std::getline(results >> std::ws, violation.property);
    std::getline(results, violation.detail);
  }
  report.failure = {.options = options, .violation = violation};
  return report;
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
