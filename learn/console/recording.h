// The events of a cluster, as JSON objects, numbered from 0. The oldest events
// are dropped to bound the memory. Use it from one thread only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

namespace raft {

class Recording {
 public:
  // The limits for the memory of all events, and for one result of after().
  static constexpr std::size_t kBytesMax = std::size_t{64} << 20;
  static constexpr std::size_t kBatchBytesMax = std::size_t{1} << 20;

  struct Batch {
    std::string events = {};  // separated by commas
    std::uint64_t next = 0;  // the argument for the next call of after()
    std::uint64_t lost = 0;  // how many requested events were already dropped
  };

  explicit Recording(std::size_t bytes_max = kBytesMax)
      : bytes_max_(bytes_max) {}

  void add(std::vector<std::string> events);

  // Returns the events from `number` on, up to kBatchBytesMax. A number beyond
  // end() comes from a page that was opened before ./play was restarted, so the
  // result then begins with the oldest event that is left.
  Batch after(std::uint64_t number) const;

  // Returns the number that the next event will get.
  std::uint64_t end() const { return first_ + events_.size(); }

  // Returns all events, one on each line.
  std::string lines() const;

 private:
  const std::size_t bytes_max_;
  std::deque<std::string> events_;
  std::uint64_t first_ = 0;  // the number of events_.front()
  std::size_t bytes_ = 0;
};

}  // namespace raft
