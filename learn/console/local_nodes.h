// The processes of a local cluster, one for each node: starts, watches and ends
// them. Copies their log output to stderr, with the node's id before each line.
//
// Use it only on the main thread, because a node ends with the thread that
// started it (stop_signal.h).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <sys/types.h>
#include <thread>
#include <utility>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/program/child_process.h"

namespace raft {

class LocalNodes {
 public:
  struct Node {
    Node(NodeAddress where, const ChildProcess::Spec& spec)
        : address(std::move(where)), process(spec) {}

    // Returns a name such as "node 3 (pid 4711)".
    std::string name() const;

    const NodeAddress address;
    ChildProcess process;
    std::thread output = {};  // copies the node's log output
    bool is_running = true;
  };

  struct Death {
    const Node* node = nullptr;  // valid until the node is started again
    ExitStatus status = {};
  };

  // Each node gets `environment` in addition to this process's.
  explicit LocalNodes(std::map<std::string, std::string> environment)
      : environment_(std::move(environment)) {}

  // Kills the nodes that are still running.
  ~LocalNodes();

  // Starts or restarts the node at `address` by running `command`. With
  // `pipe_variable`, the node also gets a pipe: see ChildProcess::Spec.
  // REQUIRES: the node is not running.
  Node& start(const NodeAddress& address,
              std::vector<std::string> command,
              const std::string& pipe_variable = {});

  // Returns all nodes by id, including those that have ended.
  const std::map<NodeId, Node>& all() const { return nodes_; }
  std::map<NodeId, Node>& all() { return nodes_; }

  // Returns null for a node that was never started.
  Node* find(NodeId id);

  // Returns how many nodes are running.
  std::int64_t running() const;

  // Returns a node that has ended by itself, if any. Each is returned once.
  std::optional<Death> take_death();

  // Kills a node, and waits for it. take_death() will not report it.
  void kill(Node& node);

  // Kills all nodes, and forgets them.
  void clear();

  // Stops all nodes gracefully, and waits for them and their last log output.
  // If a node crashes or does not stop in time, prints that and returns false.
  bool stop();

 private:
  void join_outputs();

  const std::map<std::string, std::string> environment_;
  std::map<NodeId, Node> nodes_;
};

// Prints a line on stderr.
void say_on_stderr(const std::string& line);

}  // namespace raft
