// A crash at every moment of a run: one run for each change of each disk, or
// one before each message.
#pragma once

#include <cppunit/TestAssert.h>

#include "tests/sim/run/sim_seeds.h"

namespace raft {

// How far a test searches for a run that suits it.
inline constexpr std::uint64_t kSeedsMax = 10'000;

// True if each founder has more than 20 moments at which it can crash.
inline bool is_lively(SimOptions options) {
  for (std::uint64_t node = 1; node <= options.nodes; ++node) {
    for (const auto moment : {&AimedCrash::change, &AimedCrash::message}) {
      options.crash = {.node = node};
      (*options.crash).*moment = 21;
      if (Sim(options).run().crashes == 0) return false;
    }
  }
  return true;
}

// Until there is no such moment, and so no crash. REQUIRES: `options` name the
// number of nodes.
inline void crash_at_each(SimOptions options,
                          std::uint64_t AimedCrash::*moment) {
  constexpr std::uint64_t kMomentsMax = 100'000;  // a run has far fewer
  for (std::uint64_t node = 1; node <= options.nodes; ++node) {
    std::uint64_t crashes = 0;
    for (std::uint64_t at = 1; at < kMomentsMax; ++at) {
      options.crash = {.node = node};
      (*options.crash).*moment = at;
      const SeedsReport report = run_seeds(options, 1);
      if (report.failure) CPPUNIT_FAIL(receipt(*report.failure));
      if (report.sum.crashes == 0) break;
      ++crashes;
    }
    CPPUNIT_ASSERT(crashes > 20);
    CPPUNIT_ASSERT(crashes < kMomentsMax - 1);
  }
}

}  // namespace raft
