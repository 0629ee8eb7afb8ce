#include "tests/sim/sim_simplest.h"

#include <algorithm>
#include <utility>

#include "tests/sim/counterexample.h"

namespace raft {
namespace {

constexpr int kFailuresMax = 12;

// A counterexample of so few lines fits a screen, and is good enough.
constexpr std::ptrdiff_t kLinesEnough = 28;

// Less is better.
using Rank = std::pair<bool, std::ptrdiff_t>;

Rank rank_of(const Failure& failure) {
  return {!failure.violation.breaks_guarantee(),
          std::ranges::count(counterexample(failure), '\n')};
}

}  // namespace

Failure simplest_failure(SimSearch search, const Failure& first) {
  if (first.violation.property == kEndless) return first;
  const Deadline deadline = deadline_in_ms(kShrinkTimeMaxMs);
  Failure best = shrink(first, deadline);
  Rank best_rank = rank_of(best);
  search.seeds_max = UINT64_MAX;
  search.deadline = deadline;
  search.first.seed = first.options.seed + 1;
  for (int found = 1; found < kFailuresMax; ++found) {
    if (best_rank <= Rank(false, kLinesEnough)) break;
    const std::optional<Failure> next = run_search(search).failure;
    if (!next || next->violation.property == kEndless) break;
    search.first.seed = next->options.seed + 1;
    const Failure other = shrink(*next, deadline);
    const Rank rank = rank_of(other);
    if (rank >= best_rank) continue;
    best = other;
    best_rank = rank;
  }
  return best;
}

}  // namespace raft
