// Compares and makes stamps (common/stamp.h) with this machine's clock.
//
// Any thread may call.
#pragma once

#include <chrono>

#include "common/stamp.h"

namespace raft {

// Returns the stamp for a session that begins now.
inline Stamp stamp_of_now() {
  const auto since_1970 = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<Stamp>(since_1970 / std::chrono::microseconds(1));
}

// Whether the stamp is over a second ahead of this machine's clock. A busy
// cluster may evict a session after a second, so with more leeway one fast
// clock could lift the floor above all right ones.
inline bool is_far_ahead(Stamp stamp) {
  constexpr Stamp kLeeway = 1'000'000;
  return stamp > stamp_of_now() + kLeeway;
}

}  // namespace raft
