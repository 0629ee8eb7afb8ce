// The test of hunt 7. It passes the node states of random runs (random_run.h)
// to the learner's check(). If check() fails, the run is shrunk: steps are
// removed as long as it still fails. Then the remaining steps are printed.
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <functional>
#include <new>
#include <string>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

#include "common/check.h"
#include "learn/hunts/observer.h"
#include "learn/hunts/random_run.h"

namespace raft::hunt {

void check(const NodeState& node);  // The learner writes this function.

namespace random_run {
namespace {

constexpr std::uint64_t kRuns = 200;
// Shrinking tries a range of up to this many steps at every position.
constexpr std::size_t kShortRangeMax = 4;
constexpr int kOutOfMemory = 99;  // an exit status

using Steps = std::vector<Step>;

// The steps that a run has taken. The trace is in shared memory, so the parent
// process can read it however the child ends.
struct Trace {
  bool is_checking = false;  // true while the learner's check() runs
  std::size_t size = 0;
  std::array<Step, kStepsMax> steps = {};

  Steps taken() const { return {steps.data(), steps.data() + size}; }
};

Trace& trace = *static_cast<Trace*>(mmap(nullptr,
                                         sizeof(Trace),
                                         PROT_READ | PROT_WRITE,
                                         MAP_SHARED | MAP_ANONYMOUS,
                                         -1,
                                         0));

void check_state(const NodeState& node) {
  trace.is_checking = true;
  check(observed(node, new_moment()));
  trace.is_checking = false;
}

void take(Run& run, const Step& step) {
  trace.steps.at(trace.size++) = step;
  run.take(step);
}

void run_seed(std::uint64_t seed) {
  trace.size = 0;
  Run run(size_of(seed), {.check = check_state});
  draw_steps(seed, run, [&](const Step& step) { take(run, step); });
}

// Runs `act` in a child process without output, so that the learner's static
// variables start afresh. Returns whether the process has ended inside check().
// A CHECK in faulty Raft code may also end the process, but that does not
// count, because the learner's invariant has not found it.
bool fails_in_check(const std::function<void()>& act) {
  trace.is_checking = false;
  const pid_t child = fork();
  CHECK(child >= 0);
  if (child == 0) {
    dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
    dup2(STDOUT_FILENO, STDERR_FILENO);
    std::signal(SIGABRT, [](int) { _exit(1); });
    std::set_new_handler([] { _exit(kOutOfMemory); });
    act();
    _exit(0);
  }
  int status = 0;
  CHECK(waitpid(child, &status, 0) == child);
  // Give up on an endless loop: each attempt to shrink it would run to the
  // limit.
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU) std::raise(SIGXCPU);
  if (WIFEXITED(status) && WEXITSTATUS(status) == kOutOfMemory) {
    throw std::bad_alloc();
  }
  return trace.is_checking;
}

// Runs the steps `simpler`, and returns whether check() fails. If so, the steps
// up to the failure replace `steps`.
bool try_instead(NodeId size, const Steps& simpler, Steps& steps) {
  const bool fails = fails_in_check([&] {
    trace.size = 0;
    Run run(size, {.check = check_state});
    for (const Step& step : simpler) take(run, step);
  });
  if (fails) steps = trace.taken();
  return fails;
}

Steps without(Steps steps, std::size_t first, std::size_t count) {
  const auto begin = steps.begin() + static_cast<std::ptrdiff_t>(first);
  steps.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
  return steps;
}

// Removes ranges of `count` consecutive steps that the failure does not need.
void remove_ranges(NodeId size, std::size_t count, Steps& steps) {
  for (std::size_t i = 0; i + count <= steps.size();) {
    if (try_instead(size, without(steps, i, count), steps)) continue;
    i += count > kShortRangeMax ? count / 2 : 1;
  }
}

// Removes pairs of steps of the same kind. For example, two timeouts that keep
// two nodes in the same term can only be removed together.
void remove_pairs(NodeId size, Steps& steps) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    for (std::size_t j = i + 2; j < steps.size(); ++j) {
      if (steps[i].kind != steps[j].kind) continue;
      try_instead(size, without(without(steps, j, 1), i, 1), steps);
    }
  }
}

// Reduces a kCall to its request if the failure does not need the response.
void remove_responses(NodeId size, Steps& steps) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (steps[i].kind != Step::Kind::kCall) continue;
    Steps simpler = steps;
    simpler[i].kind = Step::Kind::kRequest;
    try_instead(size, simpler, steps);
  }
}

Steps shrunk(NodeId size, Steps steps) {
  for (std::size_t before = 0; before != steps.size();) {
    before = steps.size();
    for (std::size_t count = before / 2; count > 0;) {
      remove_ranges(size, count, steps);
      count = count > 2 * kShortRangeMax ? count / 2 : count - 1;
    }
    if (before == steps.size()) remove_pairs(size, steps);
  }
  remove_responses(size, steps);
  return steps;
}

// Returns the text of describe(), and the fields that it leaves out.
std::string describe_in_full(const NodeState& node) {
  std::string text = "check() was called with:\n    " + describe(node) +
                     "        applied {" + text_of(node.applied) + "}";
  for (const auto& [peer, index] : node.match_index) {
    text +=
        "  match_index[" + std::to_string(peer) + "] " + std::to_string(index);
  }
  return text + "\n";
}

// Takes the steps in this process, so that the test fails at the learner's
// line.
void replay(std::uint64_t seed, const Steps& steps) {
  std::printf(
      "Seed %s, shrunk: %s nodes start empty. No other message arrives.\n",
      std::to_string(seed).c_str(),
      std::to_string(size_of(seed)).c_str());
  const auto check_shown = [](const NodeState& node) {
    picture() = [node] { return describe_in_full(node); };
    check(node);
  };
  const auto print = [](const std::string& line) {
    std::fputs(line.c_str(), stdout);
  };
  Run run(size_of(seed), {.check = check_shown, .trace = print});
  for (const Step& step : steps) run.take(step);
  end_test("check() has failed in this run, but not when it was repeated.");
}

}  // namespace
}  // namespace random_run

TEST(your_invariants) {
  using namespace random_run;
  // verdicts_test.py sets this variable to check that the hunt does not depend
  // on a lucky seed.
  const char* text = std::getenv("HUNT_FIRST_SEED");
  const std::uint64_t first = text ? std::stoull(text) : 1;
  if (trial_mode == TrialMode::kLie) return run_seed(first);
  for (std::uint64_t seed = first; seed < first + kRuns; ++seed) {
    if (!fails_in_check([&] { run_seed(seed); })) continue;
    const Steps steps = trace.taken();
    const bool is_shown = trial_mode != TrialMode::kFind;
    replay(seed, is_shown ? shrunk(size_of(seed), steps) : steps);
  }
  // Repeat one run with output, because the learner may want to see what
  // check() prints. Faulty Raft code runs in the mode kFind and skips this,
  // because one of its CHECKs could end the test.
  if (trial_mode == TrialMode::kRun) run_seed(first);
}

}  // namespace raft::hunt
