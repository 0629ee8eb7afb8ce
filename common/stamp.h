// A stamp says when a client's session has begun: it is the client's clock at
// the session's first write, in microseconds since 1970. Each write of the
// session carries it. A wrong clock can cost a round trip, but never safety.
#pragma once

#include <cstdint>

namespace raft {

using Stamp = std::uint64_t;

// Of a write without a session, and of entries that were stored without stamps.
inline constexpr Stamp kNoStamp = 0;

// Of a session whose client sends no stamp: it may have begun at any time.
inline constexpr Stamp kLowestStamp = 1;

}  // namespace raft
