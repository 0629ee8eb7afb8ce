// Calls a function again and again, on a thread of its own, while the caller
// waits for something else. The first call comes after one period. If no thread
// can start, there are no calls.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "common/threads/helper_thread.h"

namespace raft {

class PeriodicTask {
 public:
  PeriodicTask(std::chrono::milliseconds period, std::function<void()> task)
      : period_(period),
        task_(std::move(task)),
        thread_(start_helper_thread([this] { run(); })) {}

  // Waits for the call that is under way, if there is one.
  ~PeriodicTask() {
    {
      const std::lock_guard lock(mutex_);
      is_over_ = true;
    }
    changed_.notify_one();
    if (thread_) thread_->join();
  }

 private:
  void run() {
    std::unique_lock lock(mutex_);
    while (!changed_.wait_for(lock, period_, [this] { return is_over_; })) {
      lock.unlock();
      task_();
      lock.lock();
    }
  }

  const std::chrono::milliseconds period_;
  const std::function<void()> task_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_over_ = false;
  std::optional<std::thread> thread_;  // last: it uses the other members
};

}  // namespace raft
