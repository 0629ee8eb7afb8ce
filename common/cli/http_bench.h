// `client bench` over HTTP.
#pragma once

#include <string>
#include <vector>

#include "common/cli/client_options.h"

namespace raft {

// As run_bench(), against the cluster at `servers` (HOST:PORT each). Puts go to
// the leader, and the gets of different connections to different servers, among
// those that choose_among() prefers. REQUIRES: `servers` is not empty.
int run_http_bench(const BenchOptions& options,
                   const std::vector<std::string>& servers);

}  // namespace raft
