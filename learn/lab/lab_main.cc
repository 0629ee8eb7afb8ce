// The laboratory: what goes wrong when members change, and what cures it.
//
//   lab             lists the experiments
//   lab NAME        runs one without the cure, and then with it
//   lab run NAME    runs it once, on the core that this program was built with
//
// A program has one core. So there is a copy of this program for each core that
// lacks a rule, and the laboratory runs those copies.
#include <cstdio>
#include <filesystem>
#include <string>

#include "common/program/child_process.h"
#include "common/program/output.h"
#include "learn/lab/experiments.h"
#include "learn/lab/lab_story.h"

namespace raft {
namespace {

constexpr std::size_t kWidth = 79;
constexpr std::int64_t kPatienceMs = 60'000;

constexpr const char* kLegend =
    "A column shows what changes at a server:\n"
    "  +x       x enters its log         x ok   x is committed\n"
    "  T1       the no-op of term 1      joint  C_old,new\n"
    "  for S1   it votes for S1, or says that it would (pre-vote)\n";

void print_text(const std::string& text) {
  for (const std::string& line : wrapped(text, kWidth)) print_line(line);
  print_line("");
}

int list() {
  print_line("Experiments on membership changes (§6). Run one by name:");
  print_line("  bazel run //" RAFT_STAGE ":lab direct-switch\n");
  for (const Experiment& experiment : experiments()) {
    std::printf(
        "  %-15s %s\n", experiment.name.c_str(), experiment.summary.c_str());
  }
  return 0;
}

int run(const Experiment& experiment) {
  const Verdict verdict = experiment.run();
  print_line((verdict.is_violated ? "\nWRONG: " : "\nRIGHT: ") +
             verdict.sentence + "\n");
  return 0;
}

// Beside this program, under the name that mutant_suites.bzl gives it.
std::string program_of(const Core& core, const std::string& self) {
  if (core.mutant.empty()) return self;
  return std::filesystem::path(self).parent_path() /
         ("mutant_" + core.mutant + "_lab");
}

int compare(const Experiment& experiment, const std::string& self) {
  print_text(experiment.summary);
  print_text(experiment.setting);
  print_line(kLegend);
  for (const Core& core : experiment.cores) {
    const bool is_cured = &core == &experiment.cores.back();
    print_line((is_cured ? "=== With the fix: " : "=== Without the fix: ") +
               core.difference);
    if (!core.mutant.empty()) {
      print_line("    changed core: " + core.mutant + ",");
      print_line("    in tests/sim/mutants/mutants.bzl");
    }
    print_line("");
    std::fflush(stdout);
    ChildProcess run(
        {.command = {program_of(core, self), "run", experiment.name}});
    const auto status = run.wait(deadline_in_ms(kPatienceMs));
    if (status != ExitStatus{}) return 1;
  }
  print_text("Why: " + experiment.explanation);
  print_text("Try: " + experiment.exercise);
  return 0;
}

int main_of(const std::vector<std::string>& words, const std::string& self) {
  if (words.empty()) return list();
  const bool is_run = words.size() == 2 && words.front() == "run";
  const Experiment* experiment = find_experiment(words.back());
  if (experiment == nullptr || (words.size() > 1 && !is_run)) {
    std::fputs(
        "error: no such experiment; run lab without a name to list them\n",
        stderr);
    return 2;
  }
  return is_run ? run(*experiment) : compare(*experiment, self);
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  return raft::end_output(raft::main_of({argv + 1, argv + argc}, argv[0]));
}
