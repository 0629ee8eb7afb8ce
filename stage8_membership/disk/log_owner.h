// Whose log a data directory holds. Its files say so in their first records.
#pragma once

#include <string>

#include "common/node_id.h"
#include "raft/raft_log.h"

namespace raft {

struct LogOwner {
  std::string cluster_id = {};
  NodeId id = kNoNode;
  Configuration founding = {};  // without members if this node is to join
};

// What the records of a file say of its owner. The members are only in files
// that were written while they could not change.
std::string identity_of(const LogOwner& owner);
std::string members_of(const LogOwner& owner);

}  // namespace raft
