// Runs of many seeds, in a process apart, so that a CHECK that fails in one is
// found as well as a violated property; and what is said of one that fails.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <sys/types.h>

#include "common/deadline.h"
#include "tests/sim/run/sim.h"
#include "tests/support/temporary_directory.h"

namespace raft {

struct Failure {
  SimOptions options = {};
  Violation violation = {};
};

struct SeedsReport {
  std::uint64_t done = 0;
  SimReport sum = {};  // trace_hash: of all the hashes
  std::optional<Failure> failure = {};  // of the last one, which ends it
};

// Adds up what runs were like; the hashes become one of both, in their order.
void add(SimReport& sum, const SimReport& report);

// Runs it in this process, and judges its history. Throws a Violation.
SimReport run_and_judge(Sim& sim);

// From now on, this process is ended by SIGPROF if it uses far more CPU time
// than one run needs, as in an endless loop. `factor` multiplies that limit.
void limit_time_of_run(const SimOptions& options, std::uint64_t factor = 1);

// A child of this process that runs `options` with its seed and those that
// follow, `count` of them. REQUIRES: this process has one thread.
class SeedsProcess {
 public:
  SeedsProcess(const SimOptions& options, std::uint64_t count);
  ~SeedsProcess();  // kills the child if it still runs

  SeedsProcess(const SeedsProcess&) = delete;
  SeedsProcess& operator=(const SeedsProcess&) = delete;

  // Waits for the child's end. To be called at most once.
  SeedsReport finish();

  const SimOptions& options() const { return options_; }
  std::uint64_t count() const { return count_; }

 private:
  int wait_for_end();
  Violation cause_of_death(int status) const;

  const SimOptions options_;
  const std::uint64_t count_;
  const TemporaryDirectory directory_;  // for its results and its stderr
  pid_t child_ = 0;  // 0 once it has ended
};

// The same, for a caller that waits at once.
SeedsReport run_seeds(SimOptions options, std::uint64_t count);

// Makes a failing run small: leaves out kinds of faults, clients, nodes, the
// end of the chaos and single events, as long as the rest still violates the
// same property, and until the deadline.
Failure shrink(Failure failure, Deadline deadline);

// One line: the seed and what was left out, what is violated, where the paper
// says so, and the command that replays it. After a departure from a rule, a
// second line says how to check only the guarantees.
std::string receipt(const Failure& failure);

}  // namespace raft
