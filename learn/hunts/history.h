// The input of the linearizability checker that a learner writes in hunt 9. A
// history lists the puts and gets that clients have made on one key. The key is
// absent at first.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace raft::hunt {

// The value of `returned` for a put that got no response. Such a put may take
// effect at any time after it was invoked, or never.
inline constexpr std::uint64_t kNever =
    std::numeric_limits<std::uint64_t>::max();

struct Operation {
  bool is_put = false;  // false for a get
  // The value that a put writes, or that a get has found. Empty if the get has
  // found the key absent.
  std::string value = {};
  // The times at which the client sent the request and received the response.
  // All times in a history differ, except that kNever may occur repeatedly.
  std::uint64_t invoked = 0;
  std::uint64_t returned = 0;
};

// The operations are sorted by `invoked`.
using History = std::vector<Operation>;

// The learner writes this function.
bool is_linearizable(const History& history);

}  // namespace raft::hunt
