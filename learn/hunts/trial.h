// One run of a learner's test: why it runs, and how it ends. For all stages.
//
// To find out whether a test can fail at all, runner.cc runs it again while the
// code under test lies.
#pragma once

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <optional>
#include <string>

#include "tests/sim/sim_random.h"

namespace raft::hunt {

// Why a test runs. runner.cc describes the modes.
enum class TrialMode { kRun, kFind, kAnnounce, kLie };
inline TrialMode trial_mode = TrialMode::kRun;
inline std::uint64_t liars_seed = 0;

// The time between two events of a test. Within it, the same question gets the
// same lie: otherwise `state() == state()` could fail.
enum class Moment : std::uint64_t {};
inline Moment new_moment() {
  static std::uint64_t moments = 0;
  return Moment{++moments};
}

// The random numbers for one lie; nothing if the test is to hear the truth.
// `question` tells apart what can be asked in one moment.
inline std::optional<Random> liar_for(Moment moment, std::uint64_t question) {
  if (trial_mode != TrialMode::kLie) return std::nullopt;
  return Random({liars_seed, static_cast<std::uint64_t>(moment), question});
}

// Describes the nodes when a test fails. Empty while there are none.
inline std::function<std::string()>& picture() {
  static std::function<std::string()> draw;
  return draw;
}

// Ends the test: prints the reason and the picture, and aborts.
[[noreturn]] inline void end_test(const std::string& reason) {
  const std::string nodes = picture() ? picture()() : "";
  std::fprintf(stderr, "%s\n%s", reason.c_str(), nodes.c_str());
  std::abort();
}

}  // namespace raft::hunt
