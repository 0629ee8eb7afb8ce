// `client status` for people: all nodes of a cluster, one a line.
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

// The members as the cluster knows them, and who else answers at `servers`
// (HOST:PORT each). All are asked at the same time, for `timeout_ms` at most.
// Fails if nobody answers; then the error has the table.
Result<std::string> node_table(const std::vector<std::string>& servers,
                               std::int64_t timeout_ms);

}  // namespace raft
