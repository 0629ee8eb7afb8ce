#include "log_owner.h"

namespace raft {

std::string identity_of(const LogOwner& owner) {
  return "node " + std::to_string(owner.id) + " of cluster " + owner.cluster_id;
}

std::string members_of(const LogOwner& owner) {
  std::string ids;
  for (NodeId id : owner.members) {
    ids += (ids.empty() ? "" : ", ") + std::to_string(id);
  }
  return "a cluster with members {" + ids + "}";
}

}  // namespace raft
