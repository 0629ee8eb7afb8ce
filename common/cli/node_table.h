// Formats `client status` for people, as a table with one row per node:
//
// node  role         clients        applied  behind  snapshot  term
// 1     leader       10.0.0.1:7001  60012    0       50000     7
// 2     follower     10.0.0.2:7001  60010    2       50000     7
// 3     no response  10.0.0.3:7001  connection refused (no server there?)
//
// The last stage also has the columns "disk free" and "version", before "term".
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/result.h"

namespace raft {

// Returns a table of the cluster's members, and of any other node that responds
// at `servers` (each HOST:PORT). Asks the nodes in parallel, in up to three
// rounds, each of which takes at most half of `timeout_ms`. Fails if none
// responds; the error then contains the table.
Result<std::string> node_table(const std::vector<std::string>& servers,
                               std::int64_t timeout_ms);

}  // namespace raft
