#include "tests/chaos/lock_promises.h"

#include <algorithm>
#include <chrono>
#include <tuple>

namespace raft {
namespace {

std::string name_of(const Ownership& it) {
  return it.owner + " (index " + std::to_string(it.index) + ")";
}

std::string ms_between(TimePoint from, TimePoint to) {
  using Ms = std::chrono::milliseconds;
  return std::to_string(std::chrono::ceil<Ms>(to - from).count()) + " ms";
}

}  // namespace

std::string broken_promises(std::vector<Ownership> ownerships,
                            const std::vector<WatchCheck>& watch_checks) {
  std::string text;
  // Ignore a lock that had expired when its response arrived.
  std::erase_if(ownerships,
                [](const Ownership& it) { return it.until <= it.from; });
  std::ranges::sort(ownerships, [](const Ownership& a, const Ownership& b) {
    return std::tie(a.lock, a.from) < std::tie(b.lock, b.from);
  });
  Ownership previous;
  for (const Ownership& next : ownerships) {
    const std::string name = next.lock + ": " + name_of(next);
    if (next.lost < next.until) {
      text += name + " lost it " + ms_between(next.lost, next.until) +
              " too early\n";
    }
    if (next.lock == previous.lock && next.from < previous.until) {
      text += name + " had it " + ms_between(next.from, previous.until) +
              " before the end of " + name_of(previous) + "\n";
    }
    if (next.lock == previous.lock && next.index <= previous.index) {
      text += name + " has no greater index than " + name_of(previous) + "\n";
    }
    previous = next;
  }
  for (const WatchCheck& check : watch_checks) {
    if (check.seen_change >= check.required_change) continue;
    text += "who waits at " + check.server + " knew change " +
            std::to_string(check.seen_change) + " when it had to know " +
            std::to_string(check.required_change) + "\n";
  }
  return text;
}

}  // namespace raft
