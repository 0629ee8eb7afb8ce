// Tells a server which requests need room for a value in their response.
//
// A get, or a compare-and-swap that fails, returns the value that its key has
// when it is executed. That is the stored one, or that of a write which is
// under way. So the server announces each large write here, until it has its
// result.
//
// Any thread may call.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>

namespace raft {

// A response with up to this many bytes of keys and values fits into a
// connection's own memory. Encoding more as JSON also takes longer than waking
// a thread, and would delay heartbeats and other requests.
inline constexpr std::size_t kSmallBytesMax = std::size_t{8} * 1024;

// The size of a key's value in the store; 0 if it is absent.
using ValueBytes = std::function<std::size_t(const std::string& key)>;

class LargeValues : public std::enable_shared_from_this<LargeValues> {
 public:
  explicit LargeValues(ValueBytes stored) : stored_(std::move(stored)) {}

  // Records a large write of `key`, until the returned handle is destroyed.
  std::shared_ptr<void> announce(const std::string& key) {
    const std::lock_guard lock(mutex_);
    return {nullptr,
            [self = shared_from_this(), place = written_.insert(key)](void*) {
              const std::lock_guard again(self->mutex_);
              self->written_.erase(place);
            }};
  }

  // Checks the store last, because a write may finish between the two checks.
  bool may_be_large(const std::string& key) const {
    std::unique_lock lock(mutex_);
    if (written_.contains(key)) return true;
    lock.unlock();
    return stored_(key) > kSmallBytesMax;
  }

 private:
  const ValueBytes stored_;
  mutable std::mutex mutex_;
  std::multiset<std::string> written_;
};

}  // namespace raft
