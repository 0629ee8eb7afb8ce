// The playground's simulated cluster for stage 2, in place of cluster.h. That
// stage has no Replica, no disk and no timer. So this class imitates how stage
// 2's Server uses its RaftNode and its store: the leader calls one follower
// after the other, and waits for each up to half a second.
//
// The same calls always give the same reports. Not thread-safe.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "learn/playground/crashes.h"
#include "learn/playground/english.h"
#include "learn/playground/links.h"
#include "learn/playground/traffic.h"
#include "learn/playground/writes.h"
#include "raft/raft_node.h"

namespace raft::playground {

class Cluster {
 public:
  // cluster.h documents these functions.
  explicit Cluster(const Action& setup);
  void begin_command(Crashes crashes, StepWatcher watcher);
  Report end_command();
  void restart(NodeId id);
  void kill(NodeId id) { end(id, "down"); }
  void use_store(const Action& action, const std::string& command, NodeId id);
  void fail(const std::string& command, const std::string& why);
  Links& links() { return links_; }
  void wait(std::uint64_t ms);

 private:
  struct Node {
    std::unique_ptr<RaftNode> core = {};  // null while it does not run
    std::unique_ptr<KvStore> store = {};
    std::string role_when_down = {};
  };

  // A message on its way.
  struct Trip {
    Envelope envelope = {};
    std::string write = {};  // the typed command that has caused the message
    std::uint64_t breaks = 0;  // how often its link had broken when it was sent
    MessageId id = 0;
  };

  // The state of the write on which the leader is working.
  struct Progress {
    Index index = 0;
    NodeId called = kNoNode;  // the follower for which the leader waits
    std::set<NodeId> applied_by = {};
    std::set<NodeId> without_effect = {};  // applied there, but changed nothing
    std::set<NodeId> heard = {};  // followers whose responses the leader has
    bool may_have_arrived = false;  // at any follower
    Turns calls = {};  // the leader's turns with a request
    Turns responses = {};  // the followers' turns with a response
  };

  Ending write(const Action& action, const std::string& command, NodeId id);
  void call(const Envelope& request, const std::string& write);
  void describe_followers(const Progress& progress);
  void send(const Envelope& envelope, const std::string& write);
  bool deliver_next(std::uint64_t deadline_ms);
  void deliver_request(const Trip& trip);
  void deliver_result(const Envelope& result);
  std::optional<ApplyStatus> apply(NodeId id, const Output& output);

  // Call this before a node's code runs. Returns false if the node is down, or
  // crashes in this step: see crashes.h.
  bool take_step(NodeId id);
  // Kills the node. `role` is what the table shows for it from then on.
  void end(NodeId id, const std::string& role);
  NodeView view_of(NodeId id);

  std::vector<NodeId> members_;
  std::map<NodeId, Node> nodes_;
  Links links_;
  Traffic traffic_;
  std::uint64_t now_ms_ = 0;
  std::multimap<std::uint64_t, Trip> trips_;  // by the time of their arrival
  std::set<std::string> keys_;  // all keys that clients have used
  std::optional<Progress> progress_;

  // These belong to the current command.
  Steps steps_;
  Story story_;
  Report report_;
};

}  // namespace raft::playground
