// Gives the events that many threads post to one handler, a batch at a time.
// Two calls of the handler never overlap, so its data needs no lock.
//
//   EventLoop<Event> loop([&](std::vector<Event> events) {
//     for (Event& event : events) handle(event);  // one iteration
//     return next_tick;  // runs again then, or when an event comes
//   });
//   loop.start();
//   loop.post(event);  // from any thread
//   loop.stop();
//
// The loop's own thread runs the handler. With RunOn::kAnyThread, a thread that
// posts while the loop is idle runs the handler itself. That saves a thread
// switch, but the handler must not block.
//
// Do not post while holding a lock that the handler can take. If a handler
// posts to an idle loop with kAnyThread, that loop runs when the handler has
// returned.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "common/deadline.h"
#include "common/threads/deferred_tasks.h"
#include "common/threads/hang_detector.h"

namespace raft {

enum class RunOn { kOwnThread, kAnyThread };

template <typename Event>
class EventLoop {
 public:
  // Gets all events that have queued up, in the order in which they were
  // posted. Returns when to run again if no event comes before.
  using Handler = std::function<TimePoint(std::vector<Event>)>;

  explicit EventLoop(Handler handler, RunOn run_on = RunOn::kOwnThread)
      : handler_(std::move(handler)), run_on_(run_on) {}

  ~EventLoop() { stop(); }

  // The handler runs from here on, for the first time at once. Events that were
  // posted before have waited.
  void start() {
    thread_ = std::thread([this] { run(); });
  }

  // From any thread, the handler included. After stop() the event is dropped.
  void post(Event event) {
    std::unique_lock lock(mutex_);
    if (is_stopped_) return;
    events_.push_back(std::move(event));
    // The thread that runs the handler looks for new events afterwards.
    if (is_running_) return;
    if (run_on_ == RunOn::kOwnThread) return changed_.notify_one();
    lock.unlock();
    DeferredTasks::at_end([this] { run_if_needed(); });
  }

  // Returns when all posted events are handled. May be repeated.
  // REQUIRES: the caller is not the handler.
  void stop() {
    {
      const std::lock_guard lock(mutex_);
      is_stopping_ = true;
    }
    changed_.notify_one();
    if (thread_.joinable()) thread_.join();
  }

  // Whether the present call of the handler hangs: see HangDetector. From any
  // thread.
  bool hangs() const { return hang_detector_.hangs(); }

 private:
  // A thread that posts has other work. After so many iterations it leaves the
  // handler to the loop's own thread.
  static constexpr int kIterationsMax = 3;

  void run() {
    std::unique_lock lock(mutex_);
    is_running_ = false;
    while (true) {
      if (is_running_) {
        sleep_until(lock, TimePoint::max());
      } else if (!events_.empty() ||
                 (!is_stopping_ && Clock::now() >= next_run_)) {
        run_handler(lock);
      } else if (is_stopping_) {
        is_stopped_ = true;
        return;
      } else {
        sleep_until(lock, next_run_);
      }
    }
  }

  // Another thread may have handled the events by now.
  void run_if_needed() {
    std::unique_lock lock(mutex_);
    if (!events_.empty() && !is_running_) run_handler(lock);
  }

  void run_handler(std::unique_lock<std::mutex>& lock) {
    is_running_ = true;
    for (int i = 0; i < kIterationsMax; ++i) {
      std::vector<Event> events = std::exchange(events_, {});
      lock.unlock();
      hang_detector_.begin_call(Clock::now());
      next_run_ = handle(std::move(events));
      hang_detector_.end_call();
      const bool is_due = next_run_ <= Clock::now();
      lock.lock();
      if (!is_due) break;
    }
    is_running_ = false;
    const bool must_wake =
        !events_.empty() || next_run_ < sleeps_until_ || is_stopping_;
    if (must_wake) changed_.notify_one();
  }

  TimePoint handle(std::vector<Event> events) {
    const DeferredTasks deferred;
    return handler_(std::move(events));
  }

  // By the loop's own thread.
  void sleep_until(std::unique_lock<std::mutex>& lock, TimePoint time) {
    sleeps_until_ = time;
    if (time == TimePoint::max()) {
      changed_.wait(lock);
    } else {
      changed_.wait_until(lock, time);
    }
    sleeps_until_ = TimePoint::min();
  }

  const Handler handler_;
  const RunOn run_on_;
  HangDetector hang_detector_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Event> events_;
  bool is_running_ = true;  // the handler, or start() is still to come
  bool is_stopping_ = false;
  bool is_stopped_ = false;
  TimePoint next_run_ = TimePoint::min();
  TimePoint sleeps_until_ = TimePoint::min();  // the loop's own thread
  std::thread thread_;
};

}  // namespace raft
