// Whose log a data directory holds. Its files say so in their first records.
#pragma once

#include <set>
#include <string>

#include "common/node_id.h"

namespace raft {

struct LogOwner {
  std::string cluster_id = {};
  NodeId id = kNoNode;
  std::set<NodeId> members = {};  // of the cluster, this node included
};

// What the records of a file say of its owner.
std::string identity_of(const LogOwner& owner);
std::string members_of(const LogOwner& owner);

}  // namespace raft
