// Shared state for a "trial": one run of one test that a learner has written in
// a hunt. The hunts of all stages use this header.
//
// To find out whether a test can fail at all, runner.cc also runs it in the
// "lie" mode. There, the API that the test calls returns random wrong results
// ("lies"). A test that still passes checks nothing.
#pragma once

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <optional>
#include <string>

#include "tests/sim/parts/sim_random.h"

namespace raft::hunt {

// runner.cc describes these modes.
enum class TrialMode { kRun, kFind, kAnnounce, kLie };
inline TrialMode trial_mode = TrialMode::kRun;
inline std::uint64_t liars_seed = 0;  // seeds the lies of this trial

// Identifies the time between two events of a test. Within one Moment, the same
// query gets the same lie. Otherwise `state() == state()` could fail, and would
// count as a real check.
enum class Moment : std::uint64_t {};
inline Moment new_moment() {
  static std::uint64_t moments = 0;
  return Moment{++moments};
}

// Returns the random number generator for one lie, or std::nullopt outside the
// "lie" mode. `query` distinguishes the queries within one Moment.
inline std::optional<Random> liar_for(Moment moment, std::uint64_t query) {
  if (trial_mode != TrialMode::kLie) return std::nullopt;
  return Random({liars_seed, static_cast<std::uint64_t>(moment), query});
}

// Holds the function that describes the nodes when a test fails. It is empty
// while there are no nodes.
inline std::function<std::string()>& picture() {
  static std::function<std::string()> draw;
  return draw;
}

// Ends the test: prints the reason and the text of picture(), and aborts.
[[noreturn]] inline void end_test(const std::string& reason) {
  const std::string nodes = picture() ? picture()() : "";
  std::fprintf(stderr, "%s\n%s", reason.c_str(), nodes.c_str());
  std::abort();
}

}  // namespace raft::hunt
