// Busy polling: an optimization of the Poller, which a first reading can skip.
//
// Waking a thread that sleeps can take longer than answering a request. So when
// events follow each other closely, the thread does not sleep at once: for
// 100 µs it asks again and again, and yields the core in between.
//
// Not thread-safe.
#pragma once

#include <functional>

#include "common/deadline.h"

namespace raft {

class BusyPolling {
 public:
  // Waits for events, `timeout_ms` at most, and returns how many there are.
  using Poll = std::function<int(int timeout_ms)>;

  // Behaves like `poll(timeout_ms)`, but spins first if events have been
  // frequent.
  int wait(int timeout_ms, const Poll& poll);

 private:
  int poll_without_sleep(const Poll& poll);

  int short_waits_ = 0;  // successive waits that an event has ended within 1 ms
  TimePoint must_sleep_until_ = {};
};

}  // namespace raft
