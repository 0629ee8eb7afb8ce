// Holds requests back, and gives them out as a batch when the batch before it
// is done.
//
// Clients that are answered together send their next requests together. If the
// first of these began a batch alone, the others would wait for two batches. So
// a batch also waits for as many requests as the last one has answered. Neither
// wait is long: see kBatchWaitMax and kLinger. Reads and writes share a batch,
// because a client that has read may write next.
#pragma once

#include <chrono>
#include <cstddef>
#include <utility>
#include <vector>

#include "common/deadline.h"

namespace raft {

template <typename Request>
class NextBatch {
 public:
  void add(Request request) { requests_.push_back(std::move(request)); }

  // Call this for each request of the last batch that is answered. The next
  // batch briefly waits for that client's next request.
  void note_answer(TimePoint now) {
    ++answers_;
    last_answer_ = now;
  }

  // Returns when to take the next batch if nothing else happens, or max() if
  // there is no request. `is_done` says whether all requests of the last batch
  // are finished.
  TimePoint time(bool is_done) const {
    if (requests_.empty()) return TimePoint::max();
    if (!is_done) return taken_ + kBatchWaitMax;
    return requests_.size() < answers_ ? last_answer_ + kLinger
                                       : TimePoint::min();
  }

  std::vector<Request> take(TimePoint now) {
    taken_ = now;
    answers_ = 0;
    return std::exchange(requests_, {});
  }

 private:
  // How long to wait for the clients that the last batch has answered.
  static constexpr std::chrono::milliseconds kLinger{1};
  // How long to wait for the end of the last batch, which may be stuck.
  static constexpr std::chrono::milliseconds kBatchWaitMax{10};

  std::vector<Request> requests_;
  TimePoint taken_ = {};  // when the last batch was taken
  std::size_t answers_ = 0;  // the requests answered since then
  TimePoint last_answer_ = {};
};

}  // namespace raft
