// The API for the tests that you write in hunt B: a key-value store on three
// nodes, as its clients see it. Node 1 is the leader. Each node runs a stage's
// real replication code, and keeps the values in a map. After each call, the
// running nodes exchange messages until they are up to date. A KvCluster is not
// thread-safe, and its copies drive the same nodes.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it. Add only members of classes, because any other new
// name could clash with a learner's.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/node_id.h"
#include "learn/hunts/assertion.h"

namespace raft::hunt {

class KvCluster {
 public:
  // Starts nodes 1, 2 and 3, with no keys.
  KvCluster();

  // Sends a put to the leader. True if the leader acknowledges it. Otherwise
  // the outcome is unknown: the put may take effect later, or never.
  bool put(const std::string& key, const std::string& value);

  // Returns the key's value on this node, or std::nullopt if the key is absent.
  // REQUIRES: the node is running. If it has restarted, it has since been part
  // of a running majority that includes the leader, because otherwise it can't
  // know which entries are committed.
  std::optional<std::string> get(NodeId id, const std::string& key) const;

  // Stops the node, as kill -9 does. Messages to it are lost.
  void crash(NodeId id);

  // Starts the node with only the data that it has written to disk, if any. A
  // running node is crashed first.
  void restart(NodeId id);

 private:
  struct Nodes;
  std::shared_ptr<Nodes> nodes_;
};

}  // namespace raft::hunt
