// Performs the learner's actions on the nodes of a local cluster: kills,
// pauses, restarts and partitions them. Each action is recorded as an event,
// and returns the shell command with which a learner could do the same.
//
// Use it only on the main thread, like LocalNodes. Nothing here waits for a
// node to start: is_ready() says when it serves clients.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/deadline.h"
#include "common/json.h"
#include "common/program/options.h"
#include "learn/console/api_error.h"
#include "learn/console/console_options.h"
#include "learn/console/local_nodes.h"
#include "learn/console/node_request.h"
#include "learn/console/trace_merger.h"

namespace raft {

// The options for a new cluster. "" or 0 selects the launcher's own setting.
struct NewCluster {
  std::uint64_t nodes = 5;
  std::string election_timeout_ms = {};  // MIN:MAX
  std::uint64_t snapshot_log_bytes = 0;  // the log's size for a snapshot
};

class ClusterControl {
 public:
  ClusterControl(ConsoleOptions options,
                 LocalNodes& nodes,
                 TraceMerger& events);

  // Starts all nodes for the first time.
  void launch();

  // Replaces this cluster with a new, empty one.
  ApiResult<std::string> renew(const NewCluster& wanted);

  ApiResult<std::string> kill(NodeId id);
  ApiResult<std::string> pause(NodeId id);
  ApiResult<std::string> resume(NodeId id);
  ApiResult<std::string> restart(NodeId id,
                                 const std::string& election_timeout_ms);
  // Starts a node that is no member yet, with an empty disk.
  ApiResult<std::string> join(NodeId id);

  // Changes the injected faults of a node that `change` names. Faults survive a
  // restart of the node, as a cut cable does.
  ApiResult<std::string> set_faults(NodeId id, const JsonObject& change);
  // Cuts a link at both of its ends, or heals it.
  ApiResult<std::string> set_link(NodeId one, NodeId other, bool is_cut);

  // Gives a node a log, and then a vote, by sending it Raft's own RPCs.
  // preset_log.h describes `history`.
  ApiResult<std::string> preset_log(NodeId id, const JsonObject& history);

  // Records which nodes have ended, and sends nodes the faults that they have
  // not received yet. Call it often.
  void run_iteration();

  // Whether the node accepts clients, or has ended.
  bool is_ready(NodeId id);

  // Whether a node has ended by itself, with a failure status or by a signal.
  bool has_seen_crash() const { return has_seen_crash_; }

  // Returns the JSON of GET /api/cluster: the stage, its features, the nodes.
  JsonWriter description() const;

  // Returns the addresses of all nodes, ordered by id. In a stage with a fixed
  // leader, the leader comes first.
  std::vector<NodeAddress> addresses() const;

 private:
  // kKilled is by the learner; with kEnded, the process has ended by itself.
  enum class State { kRunning, kPaused, kKilled, kEnded };

  struct Node {
    NodeAddress address = {};
    State state = State::kRunning;
    bool joins = false;  // it is started with --join
    std::string faults = {};  // the JSON document for PUT /v1/faults
    bool has_undelivered_faults = false;  // the process lacks `faults`
    TimePoint next_delivery = {};  // the earliest time to send them again
  };

  // Whether the cluster's stage has a feature, such as "elections".
  bool has(const std::string& feature) const {
    return stage_has(options_.stage, feature);
  }
  static std::string name_of(State state);
  static bool is_alive(const Node& node);

  void start(Node& node,
             const std::string& election_timeout_ms,
             const std::vector<std::string>& more_options = {});
  std::vector<std::string> command_for(
      const Node& node, const std::string& election_timeout_ms) const;
  std::string data_of(NodeId id) const;
  ApiResult<void> check_data_unused(NodeId id) const;
  void remove_data(NodeId id) const;
  ApiResult<Node*> find(NodeId id);
  ApiResult<std::string> signal(NodeId id, int signal, State state);
  void change_faults(Node& node, std::string faults);
  static NodeRequest faults_request(const Node& node);
  void deliver_faults(Node& node);
  void record_process_event(const Node& node, const JsonWriter& more);

  const ConsoleOptions options_;
  LocalNodes& nodes_;
  TraceMerger& events_;
  std::uint64_t size_;  // the number of initial nodes, without those that join
  std::uint64_t snapshot_log_bytes_;
  std::map<NodeId, Node> known_;  // all nodes, running or not
  bool has_seen_crash_ = false;
};

}  // namespace raft
