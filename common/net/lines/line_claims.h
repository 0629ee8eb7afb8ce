// The memory that one connection of a LineServer reserves in the server's
// MemoryBudget.
//
// Inside common/ only; belongs to the connection's thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "common/net/lines/line_server.h"
#include "common/net/socket/memory_budget.h"

namespace raft {

class LineClaims {
 public:
  // `options` and `socket` must outlive this.
  LineClaims(const LineServerOptions& options, int socket);
  ~LineClaims();

  // Returns how many bytes may be appended to `input`, an incomplete line. If
  // the line is long, waits for memory, and returns 0 if that is refused.
  std::size_t room_for_input(std::string& input);

  // Reserves memory for `line` and its response, and calls `flush` before it
  // waits. Returns false if the memory is refused, and then also for the later
  // lines that arrived with this one.
  bool take(std::string_view line, const std::function<void()>& flush);

  // Releases the memory of a line that has been answered. If the buffered
  // `answers` fill the connection's own allowance, it calls `flush`, and counts
  // them in the budget until they are sent.
  void finish(const std::string& answers, const std::function<void()>& flush);

  // Runs `call`, which blocks until the socket has these `events` of poll(),
  // and returns the number of bytes that it has transferred. Meanwhile, the
  // budget blames the client for the memory that this connection holds.
  int await_client(int events, const auto& call) {
    set_awaited(events);
    const int bytes = call();
    if (bytes > 0) moved_bytes_ += static_cast<std::uint64_t>(bytes);
    set_awaited(0);
    return bytes;
  }

  // Releases the memory reserved for input, because no further line will be
  // read.
  void end_input() { input_.set(0); }

 private:
  void set_awaited(int events);

  const LineServerOptions& options_;
  MemoryBudget::Claim input_;
  MemoryBudget::Claim request_;
  MemoryBudget::Claim output_;
  std::uint64_t moved_bytes_ = 0;  // sent and received
  bool is_refused_ = false;  // take() has failed since the last read
};

}  // namespace raft
