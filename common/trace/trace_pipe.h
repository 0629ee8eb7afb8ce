// Sends a node's trace through a pipe to its launcher's console. The rate is
// limited, so that neither the node nor the console is overloaded.
//
// A long line is shortened (json_excerpt.h). Frequent events (messages,
// entries) are limited in each time slice, and all others are always sent. The
// first line of the next slice says how many were left out:
//
//   {"event":"busy","node":1,"time_us":…,"skipped":431}
//
// Not thread-safe: Trace has the lock.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/node_id.h"

namespace raft {

// The environment variable that tells a node the descriptor of its pipe.
inline constexpr char kTracePipeVariable[] = "RAFT_TRACE_PIPE";

class TracePipe {
 public:
  static constexpr std::uint64_t kSliceUs = 50'000;
  static constexpr std::uint64_t kLinesMax = 100;  // in a slice
  // The limit right after a slice with more than kLinesMax frequent events.
  static constexpr std::uint64_t kLinesMaxWhenBusy = 4;

  // The pipe of kTracePipeVariable; null when there is none.
  static std::unique_ptr<TracePipe> of_environment(NodeId node);

  // Owns `descriptor`.
  TracePipe(int descriptor, NodeId node);
  ~TracePipe();

  TracePipe(const TracePipe&) = delete;
  TracePipe& operator=(const TracePipe&) = delete;

  // Whether the line of `event` is wanted now, at `time_us`.
  bool wants(std::string_view event, std::uint64_t time_us);

  // Writes `event`, a JSON object, as a line. Waits while the pipe is full, and
  // does nothing when the launcher has gone.
  void write(std::string_view event) const;

 private:
  const int descriptor_;
  const NodeId node_;
  std::uint64_t slice_ = 0;
  std::uint64_t lines_ = 0;  // frequent events in this slice, sent or not
  std::uint64_t lines_max_ = kLinesMax;  // in this slice
  std::uint64_t skipped_ = 0;
};

}  // namespace raft
