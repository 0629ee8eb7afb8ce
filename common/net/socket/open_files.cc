#include "common/net/socket/open_files.h"

#include <algorithm>
#include <climits>
#include <sys/resource.h>

#include "common/check.h"

namespace raft {

int lift_limit_of_open_files() {
  inherited_limit_of_open_files();
  rlimit limit{};
  CHECK(getrlimit(RLIMIT_NOFILE, &limit) == 0);
  const rlimit lifted{.rlim_cur = limit.rlim_max, .rlim_max = limit.rlim_max};
  // The system may allow less by now than when it set rlim_max.
  if (setrlimit(RLIMIT_NOFILE, &lifted) == 0) limit = lifted;
  return static_cast<int>(std::min<rlim_t>(limit.rlim_cur, INT_MAX));
}

int inherited_limit_of_open_files() {
  static const int inherited = [] {
    rlimit limit{};
    CHECK(getrlimit(RLIMIT_NOFILE, &limit) == 0);
    return static_cast<int>(std::min<rlim_t>(limit.rlim_cur, INT_MAX));
  }();
  return inherited;
}

ConnectionLimits connection_limits(ConnectionLimits wanted) {
  const int files = lift_limit_of_open_files();
  return {.served = std::min(wanted.served, files / 4),
          .refused = std::min(wanted.refused, files / 16)};
}

}  // namespace raft
