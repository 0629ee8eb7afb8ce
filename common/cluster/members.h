// The servers that a node knows, with their addresses: the members of its
// cluster and, where the members can change, those that join or leave it.
//
// Any thread may call.
#pragma once

#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/node_id.h"

namespace raft {

class Members {
 public:
  explicit Members(std::vector<NodeAddress> nodes) : nodes_(std::move(nodes)) {}

  void set(std::vector<NodeAddress> nodes) {
    const std::lock_guard lock(mutex_);
    nodes_ = std::move(nodes);
  }

  // By ascending id.
  std::vector<NodeAddress> nodes() const {
    const std::lock_guard lock(mutex_);
    return nodes_;
  }

  std::vector<NodeId> ids() const {
    const std::lock_guard lock(mutex_);
    std::vector<NodeId> ids;
    ids.reserve(nodes_.size());
    for (const NodeAddress& node : nodes_) ids.push_back(node.id);
    return ids;
  }

  bool contains(NodeId id) const { return find(id).id != kNoNode; }

  // HOST:PORT for clients; "" for an unknown server.
  std::string client_address(NodeId id) const { return find(id).client; }

  // HOST:PORT for the other nodes; "" for an unknown server.
  std::string peer_address(NodeId id) const { return find(id).peer; }

 private:
  NodeAddress find(NodeId id) const {
    const std::lock_guard lock(mutex_);
    for (const NodeAddress& node : nodes_) {
      if (node.id == id) return node;
    }
    return {};
  }

  mutable std::mutex mutex_;
  std::vector<NodeAddress> nodes_;
};

}  // namespace raft
