#include "tests/sim/story/sim_simplest.h"

#include <algorithm>
#include <compare>

#include "tests/sim/story/counterexample.h"

namespace raft {
namespace {

constexpr int kFailuresMax = 50;

// A counterexample of so few lines fits a screen, and is good enough.
constexpr std::ptrdiff_t kLinesEnough = 36;

// What a failure shows, the most telling first. A node that stops or can't
// start has usually only noticed an earlier mistake, which the story doesn't
// show.
enum class Shows { kWrongResult, kNoProgress, kAssertion };

Shows what_it_shows(const Violation& violation) {
  if (!violation.breaks_guarantee()) return Shows::kAssertion;
  const bool is_stuck = violation.property == guarantees::kRestarts.name ||
                        violation.property == guarantees::kGoesOn.name ||
                        violation.property == guarantees::kLiveness.name;
  return is_stuck ? Shows::kNoProgress : Shows::kWrongResult;
}

// Orders failures by how well they explain a bug. A lower rank is better.
struct Rank {
  Shows shows = Shows::kWrongResult;
  bool has_invented_logs = false;
  std::ptrdiff_t lines = 0;  // of the counterexample
  auto operator<=>(const Rank&) const = default;
};

Rank rank_of(const Failure& failure) {
  return {.shows = what_it_shows(failure.violation),
          .has_invented_logs = has_invented_logs(failure),
          .lines = std::ranges::count(counterexample(failure), '\n')};
}

}  // namespace

bool has_invented_logs(const Failure& failure) {
  return RAFT_HAS_ELECTIONS && draw_fault_plan(failure.options).old_terms > 0;
}

Failure simplest_failure(SimSearch search,
                         const Failure& first,
                         Deadline deadline) {
  if (first.violation.property == kEndless) return first;
  Failure best = shrink(first, deadline);
  Rank best_rank = rank_of(best);
  search.seeds_max = UINT64_MAX;
  search.deadline = deadline;
  search.first.seed = first.options.seed + 1;
  search.first.without.insert(Fault::kMinorityDown);
  // Under a fixed leader, only invented logs can conflict.
  if (RAFT_HAS_ELECTIONS) search.first.without.insert(Fault::kOldLogs);
  for (int found = 1; found < kFailuresMax; ++found) {
    if (best_rank <= Rank{.lines = kLinesEnough}) break;
    const std::optional<Failure> next = run_search(search).failure;
    if (!next || next->violation.property == kEndless) break;
    search.first.seed = next->options.seed + 1;
    if (what_it_shows(next->violation) > best_rank.shows) continue;
    const Failure other = shrink(*next, deadline);
    const Rank rank = rank_of(other);
    if (rank >= best_rank) continue;
    best = other;
    best_rank = rank;
  }
  return best;
}

}  // namespace raft
