// Counts how often this process's HTTP servers had no room for another
// connection, for the metrics. Any thread may use it.
#pragma once

#include <atomic>
#include <cstdint>

namespace raft {

inline std::atomic<std::uint64_t> refused_connections = 0;

}  // namespace raft
