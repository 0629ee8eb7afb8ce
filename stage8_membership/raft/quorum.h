// Which nodes can decide for the cluster: any majority of its members. Two
// majorities always have a member in common (§2).
//
// While the members change there are two sets, and a decision needs a majority
// of each (§6). So neither the old set nor the new one can decide alone.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "common/node_id.h"

namespace raft {

class Quorum {
 public:
  // REQUIRES: no member appears twice in a set. `new_members` is empty if there
  // is only one set.
  explicit Quorum(std::vector<NodeId> members,
                  std::vector<NodeId> new_members = {})
      : members_(std::move(members)), new_members_(std::move(new_members)) {}

  // True if more than half of the members are among `nodes`, in each set.
  bool is_majority(const std::set<NodeId>& nodes) const;

  // The highest number that a majority of the members has reached, in each set,
  // given how far each member is. A member without a number is at 0.
  std::uint64_t reached_by_majority(
      const std::map<NodeId, std::uint64_t>& numbers) const;

 private:
  std::vector<NodeId> members_;  // never empty
  std::vector<NodeId> new_members_;
};

}  // namespace raft
