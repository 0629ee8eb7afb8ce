// Judges the log output in many seeds: see log_judge.h. It takes the options
// with which the simulator chooses its runs:
//
//   bazel run //stage6_election:log_judge -- --seeds 1000 --faults aimed
#include <cstdio>

#include "tests/sim/log_judge/log_judge.h"
#include "tests/sim/run/sim_arguments.h"

int main(int argc, char** argv) {
  const auto parsed = raft::parse_sim_arguments({argv + 1, argv + argc});
  if (!parsed) {
    std::fprintf(stderr, "error: %s\n", parsed.error().message.c_str());
    return 2;
  }
  const raft::SimArguments& arguments = *parsed;
  if (arguments.wants_help || arguments.seeds == 0) {
    std::puts(
        "Usage: log_judge --seeds N [--seed FIRST] [--faults timed|aimed] "
        "[--guarantees-only]");
    return arguments.wants_help ? 0 : 2;
  }
  const raft::LogVerdict verdict =
      raft::judge_logs(arguments.run, arguments.seeds);
  for (const std::string& fault : verdict.faults) std::puts(fault.c_str());
  if (!verdict.faults.empty()) return 1;

  unsigned long long sentences = 0;
  for (const auto& [form, count] : verdict.true_forms) {
    std::printf("%8s  %s\n", std::to_string(count).c_str(), form.c_str());
    sentences += count;
  }
  std::printf("All %llu sentences are true, and none is missing.\n", sentences);
  return 0;
}
