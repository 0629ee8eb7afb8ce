// Gives the states of random runs to a learner's check(). If that fails, the
// run is shrunk, and its remaining steps are printed.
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

void check(const NodeState& node);  // the learner's

namespace random_run {
namespace {

constexpr std::uint64_t kRuns = 200;
constexpr std::size_t kStepsInOneCutMax = 4;
constexpr int kOutOfMemory = 99;  // an exit status

using Steps = std::vector<Step>;

// What the process of a run leaves behind, however it ends.
struct Trail {
  bool is_checking = false;
  std::size_t size = 0;
  std::array<Step, kStepsMax> steps = {};

  Steps taken() const { return {steps.data(), steps.data() + size}; }
};

Trail& trail = *static_cast<Trail*>(mmap(nullptr,
                                         sizeof(Trail),
                                         PROT_READ | PROT_WRITE,
                                         MAP_SHARED | MAP_ANONYMOUS,
                                         -1,
                                         0));

void check_state(const NodeState& node) {
  trail.is_checking = true;
  check(observed(node, new_moment()));
  trail.is_checking = false;
}

void take(Run& run, const Step& step) {
  trail.steps.at(trail.size++) = step;
  run.take(step);
}

void run_seed(std::uint64_t seed) {
  trail.size = 0;
  Run run(size_of(seed), {.check = check_state});
  draw_steps(seed, run, [&](const Step& step) { take(run, step); });
}

// Whether `act` ends within check(). It gets a silent process of its own, in
// which the learner's static variables are new. A CHECK of a broken core may
// end it, too, but that is no find.
bool ends_in_check(const std::function<void()>& act) {
  trail.is_checking = false;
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
  // To shrink an endless loop would take that time again and again.
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU) std::raise(SIGXCPU);
  if (WIFEXITED(status) && WEXITSTATUS(status) == kOutOfMemory) {
    throw std::bad_alloc();
  }
  return trail.is_checking;
}

// If `simpler` fails too, it replaces `steps`.
bool try_instead(NodeId size, const Steps& simpler, Steps& steps) {
  const bool fails = ends_in_check([&] {
    trail.size = 0;
    Run run(size, {.check = check_state});
    for (const Step& step : simpler) take(run, step);
  });
  if (fails) steps = trail.taken();
  return fails;
}

Steps without(Steps steps, std::size_t first, std::size_t count) {
  const auto begin = steps.begin() + static_cast<std::ptrdiff_t>(first);
  steps.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
  return steps;
}

void cut_stretches(NodeId size, std::size_t count, Steps& steps) {
  for (std::size_t i = 0; i + count <= steps.size();) {
    if (try_instead(size, without(steps, i, count), steps)) continue;
    i += count > kStepsInOneCutMax ? count / 2 : 1;
  }
}

// Two timeouts that keep two nodes in the same term can only go together.
void cut_pairs(NodeId size, Steps& steps) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    for (std::size_t j = i + 2; j < steps.size(); ++j) {
      if (steps[i].kind != steps[j].kind) continue;
      try_instead(size, without(without(steps, j, 1), i, 1), steps);
    }
  }
}

void cut_responses(NodeId size, Steps& steps) {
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
      cut_stretches(size, count, steps);
      count = count > 2 * kStepsInOneCutMax ? count / 2 : count - 1;
    }
    if (before == steps.size()) cut_pairs(size, steps);
  }
  cut_responses(size, steps);
  return steps;
}

// With the fields that describe() leaves out.
std::string in_full(const NodeState& node) {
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
    picture() = [node] { return in_full(node); };
    check(node);
  };
  const auto print = [](const std::string& line) {
    std::fputs(line.c_str(), stdout);
  };
  Run run(size_of(seed), {.check = check_shown, .tell = print});
  for (const Step& step : steps) run.take(step);
  end_test("check() has failed in this run, but not when it was repeated.");
}

}  // namespace
}  // namespace random_run

TEST(your_invariants) {
  using namespace random_run;
  // verdicts_test.py shows by this that no seed is needed for its luck.
  const char* text = std::getenv("HUNT_FIRST_SEED");
  const std::uint64_t first = text ? std::stoull(text) : 1;
  if (trial_mode == TrialMode::kLie) return run_seed(first);
  for (std::uint64_t seed = first; seed < first + kRuns; ++seed) {
    if (!ends_in_check([&] { run_seed(seed); })) continue;
    const Steps steps = trail.taken();
    const bool is_shown = trial_mode != TrialMode::kFind;
    replay(seed, is_shown ? shrunk(size_of(seed), steps) : steps);
  }
  // The learner may want to see what check() prints. Not on a broken core,
  // whose CHECK would end the test.
  if (trial_mode == TrialMode::kRun) run_seed(first);
}

}  // namespace raft::hunt
