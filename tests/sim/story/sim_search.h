// The search of `sim --guarantees-only`: many runs, on every core, for a time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/deadline.h"
#include "tests/sim/run/sim_seeds.h"

namespace raft {

struct SimSearch {
  SimOptions first = {};  // the first run; later ones have the next seeds
  bool tries_both_kinds = true;  // each seed as an aimed and as a timed run
  // The search ends at whichever limit it reaches first.
  std::uint64_t seeds_max = UINT64_MAX;
  Deadline deadline = Deadline::max();
};

struct SearchReport : SeedsReport {
  std::optional<Failure> less_available = {};  // the first kLessAvailable run
};

// Stops at the first run that fails. That is the same run for any number of
// cores. A run that is only kLessAvailable does not stop it, but the later runs
// keep no minority down. REQUIRES: this process has one thread.
SearchReport run_search(SimSearch search);

// Returns the summary of a search without a failure: how much it has tried, and
// which moments it has never seen.
std::string summary_of(const SeedsReport& report);

// Runs the first seeds of `search` again, with all rules, until one fails.
std::optional<Failure> search_with_rules(SimSearch search);

// Returns the note on `failure` that follows the summary of a passed search.
// REQUIRES: the failure departs from a rule, or only misses the rules' shorter
// deadline for progress.
std::string note_on(const Failure& failure);

}  // namespace raft
