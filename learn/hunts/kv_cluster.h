// All that the tests of hunt B need: three nodes, as their clients see them.
// Node 1 is the leader. Each node has a stage's real core, and a map. After
// each call, the running nodes talk until they have nothing new to say. A
// KvCluster is not thread-safe, and its copies drive the same nodes.
//
// For maintainers: learners' files include this one. So add only members of its
// class; any other new name could clash with a learner's.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/node_id.h"
#include "learn/hunts/assertion.h"

namespace raft::hunt {

class KvCluster {
 public:
  // Nodes 1, 2 and 3 run, and have no keys.
  KvCluster();

  // Sends a put to the leader. True if the leader acknowledges it. Otherwise
  // the outcome is unknown: the put may take effect later, or never.
  bool put(const std::string& key, const std::string& value);

  // The value in this node's map; nothing if the key is absent.
  // REQUIRES: the node runs. If it has restarted, it has since been part of a
  // running majority with the leader: only so can it learn what is committed.
  std::optional<std::string> get(NodeId id, const std::string& key) const;

  // The node stops, as with kill -9. Messages to it are lost.
  void crash(NodeId id);

  // The node starts with only what it has written to disk, if anything. A node
  // that runs crashes first.
  void restart(NodeId id);

 private:
  struct Nodes;
  std::shared_ptr<Nodes> nodes_;
};

}  // namespace raft::hunt
