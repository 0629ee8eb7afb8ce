// Counts the connections that this process's servers have refused for lack of
// room, for the metrics. Any thread may use it.
#pragma once

#include <atomic>
#include <cstdint>

namespace raft {

inline std::atomic<std::uint64_t> refused_connections = 0;

}  // namespace raft
