#include "learn/console/recording.h"

#include <algorithm>
#include <utility>

namespace raft {
namespace {

// The memory that an event takes in addition to its text: the string object,
// and an estimate for the allocator's bookkeeping.
constexpr std::size_t kOverheadBytes = sizeof(std::string) + 16;

}  // namespace

void Recording::add(std::vector<std::string> events) {
  for (std::string& event : events) {
    bytes_ += event.size() + kOverheadBytes;
    events_.push_back(std::move(event));
  }
  while (bytes_ > bytes_max_) {
    bytes_ -= events_.front().size() + kOverheadBytes;
    events_.pop_front();
    ++first_;
  }
}

Recording::Batch Recording::after(std::uint64_t number) const {
  const std::uint64_t start =
      number > end() ? first_ : std::max(number, first_);
  Batch batch{.next = start, .lost = start > number ? start - number : 0};
  for (; batch.next < end(); ++batch.next) {
    const std::string& event = events_[batch.next - first_];
    if (!batch.events.empty()) {
      if (batch.events.size() + event.size() > kBatchBytesMax) break;
      batch.events += ',';
    }
    batch.events += event;
  }
  return batch;
}

std::string Recording::lines() const {
  std::string text;
  text.reserve(bytes_);
  for (const std::string& event : events_) {
    text += event;
    text += '\n';
  }
  return text;
}

}  // namespace raft
