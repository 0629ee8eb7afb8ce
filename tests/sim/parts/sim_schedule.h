// Virtual time, and what is to happen when.
#pragma once

#include <functional>
#include <map>
#include <utility>

#include "tests/sim/parts/sim_network.h"

namespace raft {

class SimSchedule {
 public:
  using Event = std::function<void()>;

  Microseconds now() const { return now_; }

  // `event` happens after `delay`, and after all that was to happen then.
  void at(Microseconds delay, Event event) {
    events_.emplace(now_ + delay, std::move(event));
  }

  // Lets all happen up to `end`.
  void run_until(Microseconds end) {
    while (!events_.empty() && events_.begin()->first <= end) {
      const auto next = events_.extract(events_.begin());
      now_ = next.key();
      next.mapped()();
    }
    now_ = end;
  }

 private:
  Microseconds now_ = 0;
  std::multimap<Microseconds, Event> events_;  // by when they happen
};

}  // namespace raft
