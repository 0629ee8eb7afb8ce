// Hunt 9: a linearizability checker.
//
// A real cluster shows only what its clients see. They put and get one key.
// Their history is linearizable if all operations fit into one order in which
//
//   - an operation that returned before another was invoked comes first, and
//   - each get finds the value of the last put before it.
//
// Write the checker. learn/hunts/history.h describes an Operation. A verdict
// draws each as [---], from its call to its return; "get -" has found nothing.
// Your checker also judges real stages, whose followers serve stale reads
// before stage 6.
#include <algorithm>

#include "learn/hunts/history.h"

namespace raft::hunt {

// solution
// Whether the rest has such an order, if the key has `value` before it. A put
// that never takes effect is the same as one that comes last.
bool has_order(const History& rest, const std::string& value) {
  for (auto next = rest.begin(); next != rest.end(); ++next) {
    const bool must_wait = std::ranges::any_of(
        rest, [&](const auto& one) { return one.returned < next->invoked; });
    if (must_wait || (!next->is_put && next->value != value)) continue;
    History others(rest.begin(), next);
    others.insert(others.end(), next + 1, rest.end());
    if (has_order(others, next->value)) return true;
  }
  return rest.empty();
}

// end
bool is_linearizable(const History& history) {
  // solution
  if (!has_order(history, "")) return false;
  // end
  return true;
}

}  // namespace raft::hunt
