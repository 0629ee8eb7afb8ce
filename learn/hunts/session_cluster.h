// The API for the tests that you write in hunt C: three nodes of stage 4, as
// their clients see them. Node 1 is the leader. A node keeps a session for each
// client: the serial number and the result of its latest write. Each node has
// room for two sessions. A SessionCluster is not thread-safe, and its copies
// drive the same nodes.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it. Add only members of classes, because any other new
// name could clash with a learner's.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/node_id.h"
#include "learn/hunts/assertion.h"

namespace raft::hunt {

// A client's write. To retry it, send the same Put again.
struct Put {
  std::string client = {};
  std::uint64_t serial = 1;  // 1, 2, 3, ... for each client
  std::string key = {};
  std::string value = {};
};

enum class Response {
  kDone,  // the write has taken effect, now or earlier
  kRefused,  // the node is down, is not the leader, or has no majority
  kStale,  // the session has had a higher serial number
  kExpired,  // the client has no session, and the serial number is not 1
};

// After each function except send(), the running nodes exchange messages until
// they are up to date.
class SessionCluster {
 public:
  // Starts nodes 1, 2 and 3, with no keys.
  SessionCluster();

  // Sends the write to a node, and waits for the response.
  Response call(NodeId id, const Put& put);

  // Sends the write to a node, and does not wait. When the next function
  // begins, the node has received the write, but none of its messages has
  // arrived. The response is lost.
  void send(NodeId id, const Put& put);

  // Returns the key's value on this node, or std::nullopt if the key is absent.
  // REQUIRES: the node is running. If it has restarted, it has since been part
  // of a running majority that includes the leader, because otherwise it can't
  // know which entries are committed.
  std::optional<std::string> get(NodeId id, const std::string& key) const;

  // Stops the node, as kill -9 does.
  void crash(NodeId id);

  // Starts the node with only its log. A running node is crashed first.
  void restart(NodeId id);

 private:
  struct Nodes;
  std::shared_ptr<Nodes> nodes_;
};

}  // namespace raft::hunt
