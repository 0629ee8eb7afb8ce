#include "common/net/loop/busy_polling.h"

#include <algorithm>
#include <thread>

namespace raft {
namespace {

// Busy polling begins after kShortWaits short waits in a row, because the next
// event is then likely to come soon. Clients under load cause such a sequence;
// heartbeats are too rare for it.
constexpr int kShortWaitMs = 1;
constexpr int kShortWaits = 16;

// How long the thread spins before it goes to sleep.
constexpr std::chrono::microseconds kPolling(100);

// A thread that was preempted for kPreempted while it polled has used up its
// CPU quota, as in a container with a limit. Busy polling is then turned off
// for kPause.
constexpr std::chrono::milliseconds kPreempted(20);
constexpr std::chrono::seconds kPause(10);

}  // namespace

int BusyPolling::wait(int timeout_ms, const Poll& poll) {
  const Deadline short_end = deadline_in_ms(kShortWaitMs);
  int count = 0;
  if (short_waits_ >= kShortWaits && timeout_ms > kShortWaitMs &&
      short_end > must_sleep_until_) {
    count = poll_without_sleep(poll);
  }
  if (count == 0) count = poll(timeout_ms);
  const bool is_short = count > 0 && Clock::now() < short_end;
  short_waits_ = is_short ? std::min(short_waits_ + 1, kShortWaits) : 0;
  return count;
}

// Polls without blocking until an event has come or kPolling has passed.
int BusyPolling::poll_without_sleep(const Poll& poll) {
  const Deadline end = Clock::now() + kPolling;
  int count = poll(0);
  while (count == 0 && Clock::now() < end) {
    std::this_thread::yield();
    count = poll(0);
  }
  const TimePoint now = Clock::now();
  if (now > end + kPreempted) must_sleep_until_ = now + kPause;
  return count;
}

}  // namespace raft
