// The playground's simulated cluster from stage 3 on: its network, its timers,
// and the crashes of its nodes. It passes all events to the clients, and to
// RoleStory, LogStory and SessionStory, which describe them in sentences.
//
// The same calls always give the same reports. Not thread-safe.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "learn/playground/clients.h"
#include "learn/playground/crashes.h"
#include "learn/playground/links.h"
#include "learn/playground/live_cluster.h"
#include "learn/playground/log_story.h"
#include "learn/playground/notes.h"
#include "learn/playground/report.h"
#include "learn/playground/role_story.h"
#include "learn/playground/session_story.h"
#include "learn/playground/traffic.h"

namespace raft::playground {

class Cluster : private LiveCluster {
 public:
  // Makes a cluster in which no node runs yet. REQUIRES: `setup` is a "cluster"
  // command.
  explicit Cluster(Action setup) : setup_(std::move(setup)) {}

  // Each command begins and ends with these two calls, and all calls below must
  // come between them. crashes.h explains the arguments.
  void begin_command(Crashes crashes, StepWatcher watcher);
  Report end_command();

  // These four also accept a node that is down. restart() also accepts a new
  // id, and creates that node. wipe() restarts a node with an empty disk.
  void restart(NodeId id);
  void wipe(NodeId id);
  void kill(NodeId id) { end(id, "down"); }
  void hang_disk(NodeId id) { nodes.at(id).is_disk_held = true; }

  // Lets the node's election timer run out, whatever the node has heard. Does
  // nothing to a node that is down, leads, or waits for its disk.
  // REQUIRES: !has_timers()
  void time_out(NodeId id);

  // Calls `push` with the node's server, and then lets the server process the
  // events that `push` has given it. Returns false, and does not call `push`,
  // if the node is not running.
  bool ask(NodeId id, const std::function<void(SimServer&)>& push);

  // A client asks this node to read or write. `command` is the action's text.
  void use_store(const Action& action, const std::string& command, NodeId id);

  // Records a request that fails at once, because there is no node to ask.
  void fail(const std::string& command, const std::string& why) {
    clients_.fail(command, why);
  }

  Links& links() { return links_; }
  void wait(std::uint64_t ms);

  // Whether elections begin by themselves, and not only by time_out().
  bool has_timers() const { return setup_.has_timers; }
  bool is_running(NodeId id) const { return nodes.at(id).server->is_running(); }
  bool waits_for_disk(NodeId id) const {
    return nodes.at(id).server->is_writing();
  }
  Clients& clients() { return clients_; }
  RoleStory& role_story() { return role_story_; }

 private:
  // live_cluster.h documents these overrides.
  std::unique_ptr<SimServer> make_server(NodeId id) override;
  std::optional<Trip> trip_of(Letter& letter) override;
  void boot(SimServer& server) override;
  void tick(SimServer& server) override;
  void before_run(SimServer& server) override;
  void after_iteration(SimServer& server, const SimServer::Done& done) override;

  // Fills snapshots_.
  void note_snapshots(NodeId id,
                      const RaftNode& node,
                      const ReplicaOutput& output);

  // Call this before a node's code runs. If that code is known to crash (see
  // crashes.h), kills the node instead, and returns false.
  bool take_step(NodeId id);
  // These kill a node. `role` is what the table shows for it from then on.
  // `how` continues a sentence that begins with the node's name.
  void end(NodeId id, const std::string& role);
  void end_with_story(NodeId id,
                      const std::string& role,
                      const std::string& how);
  // Returns the sentences about logs and sessions since the last call.
  Story take_data_story();
  ClusterView view();

  const Action setup_;
  Links links_;
  Microseconds last_sent_at_ = 0;
  // All keys that clients have used, and the key of the initial logs' entries.
  std::set<std::string> keys_ = {setup_.key};
  std::map<NodeId, std::string> roles_when_down_;
  // The event loop's iterations, and the messages, of each node since its last
  // tick. Too many reveal an endless loop.
  std::map<NodeId, std::size_t> work_;
  // The values in each snapshot, by its node and its last index.
  std::map<std::pair<NodeId, Index>, std::map<std::string, std::string>>
      snapshots_;
  Clients clients_;
  Traffic traffic_;
  RoleStory role_story_{traffic_, [this] { return take_data_story(); }};
  LogStory log_story_;
  SessionStory session_story_;
  LostEntries lost_entries_;

  // These belong to the current command.
  Steps steps_;
  Turns reads_;  // in which a client's read has begun or ended
};

}  // namespace raft::playground
