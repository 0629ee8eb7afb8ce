// Tells other threads whether a call hangs, such as that of an event loop's
// handler. The calls must not overlap.
#pragma once

#include <atomic>
#include <chrono>
#include <thread>

#include "common/deadline.h"

namespace raft {

class HangDetector {
 public:
  HangDetector() = default;
  explicit HangDetector(int grace_ms) : grace_ms_(grace_ms) {}

  // For the thread that makes the call.
  void begin_call(TimePoint now) {
    caller_ = std::this_thread::get_id();
    began_ = now;
  }
  void end_call() { began_ = kNoCall; }

  // Whether the present call has outlasted kHangTime, and still does not end.
  // From any thread. Finding that out takes `grace_ms_`, once for each call
  // that hangs.
  bool hangs() const {
    const TimePoint began = began_;
    if (began >= Clock::now() - kHangTime) return false;
    if (caller_ == std::this_thread::get_id()) return false;  // so it runs
    // The clock also runs while the whole process is paused. Then the call only
    // seems late, and ends in a moment.
    for (int ms = 0; ms < grace_ms_ && hanging_.load() != began; ++ms) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
      if (began_.load() != began) return false;
    }
    hanging_ = began;
    return true;
  }

 private:
  // Far more than a call needs, also on a busy machine.
  static constexpr std::chrono::seconds kHangTime{2};
  static constexpr TimePoint kNoCall = TimePoint::max();

  const int grace_ms_ = 500;  // in which a late call may still end
  std::atomic<std::thread::id> caller_;
  std::atomic<TimePoint> began_ = kNoCall;
  // The start of the last call that was found to hang.
  mutable std::atomic<TimePoint> hanging_ = kNoCall;
};

}  // namespace raft
