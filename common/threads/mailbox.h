// Hands the latest item from many threads to one. An item that is still waiting
// when the next one comes is replaced.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

namespace raft {

template <typename T>
class Mailbox {
 public:
  // From any thread. Returns the item that was replaced, if there was one.
  std::optional<T> put(T item) {
    std::optional<T> replaced;
    {
      const std::lock_guard lock(mutex_);
      replaced = std::exchange(item_, std::move(item));
    }
    changed_.notify_one();
    return replaced;
  }

  // By the one thread: waits for an item. Nothing once the mailbox is closed.
  std::optional<T> take() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return is_closed_ || item_.has_value(); });
    if (is_closed_) return std::nullopt;
    return std::exchange(item_, std::nullopt);
  }

  // From any thread: whether no item waits.
  bool is_empty() {
    const std::lock_guard lock(mutex_);
    return !item_.has_value();
  }

  // From any thread.
  void close() {
    {
      const std::lock_guard lock(mutex_);
      is_closed_ = true;
    }
    changed_.notify_one();
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<T> item_;
  bool is_closed_ = false;
};

}  // namespace raft
