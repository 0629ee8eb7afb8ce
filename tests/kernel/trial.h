// A trial is one run of a function in a world that draw() decides. The same
// draws give the same trial, so a failure can be replayed and shrunk.
//
//   TEST(claim) {
//     run_trials([] { ...draw a world, call the function, check the result });
//   }
//
// One thread at a time runs a trial.
#pragma once

#include <cstddef>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace raft::simulated {

// The rules that a function can break. kRules in trial.cc states each in words.
enum class Rule {
  kBytes,
  kLines,
  kAddress,
  kDeadline,
  kWaiting,
  kReactor,
  kOwnership,
  kTruth,
  kSurvival,
  kLatency,
  kRetry,
  kReuse,
};

struct Verdict {
  enum { kKept, kBroken, kCrashed, kNotJudged } kind = kKept;
  // kBroken: the rule, the calls, and why. kCrashed: the last calls.
  // kNotJudged: what the model lacks.
  std::string report = {};
};

// Runs 1,000 trials, from the seed $SEED or 0 on, and shrinks the first that
// fails. The verdict is kNotJudged if a trial has made a system call that the
// model lacks.
Verdict judge(void (*trial)());

// Calls judge(), and fails the calling test if a rule is broken. The trial that
// fails runs once more in this process, so the learner sees what the function
// prints, and where it crashes. Without a verdict the test passes, and prints
// "No verdict: " and the reason.
void run_trials(void (*trial)());

// A number below `count`. 0 must be the simplest case: shrinking moves to it.
std::size_t draw(std::size_t count);

inline bool one_in(std::size_t count) {
  return draw(count) == count - 1;
}

template <typename T>
T one_of(std::initializer_list<T> all) {
  return all.begin()[draw(all.size())];
}

// Adds a line to the trial's trace.
void trace(const std::string& line);

// Formats the beginning of `bytes` as a string literal, for a report.
std::string shown(std::string_view bytes);

// broken() ends the trial as failed, and pass() as passed. Both work from any
// depth of calls, and run no destructor.
[[noreturn]] void broken(Rule rule, const std::string& why);
[[noreturn]] void pass();

// Runs `job` on a second thread, while the caller stands still.
void on_another_thread(const std::function<void()>& job);

}  // namespace raft::simulated
