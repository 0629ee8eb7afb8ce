// The playground's live cluster: its network, its timers, and the deaths of its
// nodes. It shows all that happens to the stories and to the clients.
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
#include "learn/playground/report.h"
#include "learn/playground/role_story.h"

namespace raft::playground {

class Cluster : private LiveCluster {
 public:
  // No node runs yet. REQUIRES: `founding` is a "cluster" command.
  explicit Cluster(Action founding) : founding_(std::move(founding)) {}

  // All calls below stand between these two.
  void begin_command(Crashes crashes, StepWatcher watcher);
  Report end_command();

  // Nodes. Each may be down, and restart() also starts a new one.
  void restart(NodeId id);
  void wipe(NodeId id);
  void kill(NodeId id) { end(id, "down"); }
  void hang_disk(NodeId id) { nodes.at(id).is_disk_held = true; }

  // Lets the node's election timer run out, whatever the node has heard. Does
  // nothing to a node that is down, leads, or waits for its disk.
  // REQUIRES: !has_timers()
  void time_out(NodeId id);

  // Calls `push` with the node's server, and lets it do what that has brought.
  // False, without that call, if the node does not run.
  bool ask(NodeId id, const std::function<void(SimServer&)>& push);

  // A client asks this node to read or write. `command` is the action's text.
  void use_store(const Action& action, const std::string& command, NodeId id);

  // For a client that finds no node to ask.
  void fail(const std::string& command, const std::string& why) {
    clients_.fail(command, why);
  }

  Links& links() { return links_; }
  void wait(std::uint64_t ms);

  bool has_timers() const { return founding_.has_timers; }
  bool is_running(NodeId id) const { return nodes.at(id).server->is_running(); }
  bool waits_for_disk(NodeId id) const {
    return nodes.at(id).server->is_writing();
  }
  Clients& clients() { return clients_; }
  RoleStory& role_story() { return role_story_; }

 private:
  // As LiveCluster describes them.
  std::unique_ptr<SimServer> make_server(NodeId id) override;
  std::optional<Trip> trip_of(Letter& letter) override;
  void boot(SimServer& server) override;
  void tick(SimServer& server) override;
  void before_run(SimServer& server) override;
  void after_iteration(SimServer& server, const SimServer::Done& done) override;

  void note_snapshots(NodeId id,
                      const RaftNode& node,
                      const ReplicaOutput& output);

  // Call it before a node's code runs. False if the node has crashed instead.
  bool take_step(NodeId id);
  void end(NodeId id, const std::string& role);
  void end_with_story(NodeId id,
                      const std::string& role,
                      const std::string& how);
  ClusterView view();

  const Action founding_;
  Links links_;
  Microseconds last_sent_at_ = 0;
  std::set<std::string> keys_ = {kGivenKey};  // that a view looks up
  std::map<NodeId, std::string> roles_when_down_;
  std::map<NodeId, std::size_t> work_;  // since the node's last tick
  // The values in each snapshot, by its node and its last index.
  std::map<std::pair<NodeId, Index>, std::map<std::string, std::string>>
      snapshots_;
  Clients clients_;
  RoleStory role_story_;
  LogStory log_story_;
  Steps steps_;  // of the present command
};

}  // namespace raft::playground
