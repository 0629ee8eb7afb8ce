// The limit on the total size of a store's keys and values. A leader refuses a
// write that would exceed it.
#pragma once

#include <algorithm>
#include <cstdint>

namespace raft {

struct DataLimit {
  std::uint64_t bytes_max = UINT64_MAX;
  bool is_usual = false;  // the limit is a default, not an operator's choice

  // Returns how many more bytes fit into a store that holds `bytes`.
  std::uint64_t room(std::uint64_t bytes) const {
    return bytes_max - std::min(bytes, bytes_max);
  }

  // Records that an earlier leader has let the store grow to `bytes`. If that
  // exceeds a default limit, the limit is raised to twice `bytes`.
  void allow(std::uint64_t bytes) {
    if (is_usual && bytes > bytes_max) bytes_max = 2 * bytes;
  }
};

}  // namespace raft
