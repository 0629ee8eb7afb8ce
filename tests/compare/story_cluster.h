// A cluster of real processes, on which a story (story.h) is played. It reports
// each step as a sentence, and remembers which writes were acknowledged.
//
//   StoryCluster cluster("stage3_log_repl", trace_path, report);
//   cluster.start();
//   cluster.put("color", "red");
//   cluster.kill(StoryCluster::kFollower);
//   cluster.repair();
//   cluster.has_every_write();
//
// There are three nodes, and node 1 leads at first. The stages before
// replication have a single server, to which every node id refers.
//
// Use it only on the thread that created it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/node_id.h"
#include "common/program/options.h"
#include "tests/support/proxy.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test_cluster.h"

namespace raft {

class StoryCluster {
 public:
  using Report = std::function<void(const std::string& step)>;

  static constexpr NodeId kLeader = 1;
  static constexpr NodeId kFollower = 2;
  static constexpr NodeId kThird = 3;
  static constexpr NodeId kNewcomer = 4;

  // Starts nothing yet. From stage 2 on, the nodes write their traces to
  // `trace`.
  StoryCluster(std::string stage, std::string trace, Report report);

  // Whether the stage has a feature, such as "peers": see tools/stages.bzl.
  bool has(const std::string& feature) const {
    return stage_has(stage_, feature);
  }

  // Returns when all nodes serve, and node 1 leads.
  void start(TestClusterOptions options = {.nodes = 3});
  // Like start(), with a proxy between the leader and the third node.
  Proxy& start_with_proxy();

  // Writes with the stage's client, which from stage 4 on knows all servers.
  // Returns whether the write was acknowledged within ten seconds.
  bool put(const std::string& key, const std::string& value);
  // Reads with the stage's client, which tries the server `first` before any
  // other. Returns whether it got the acknowledged value.
  bool get_from(NodeId first, const std::string& key);
  void kill(NodeId id);
  void freeze(NodeId id);
  // Kills the node permanently: repair() does not restart it.
  void lose(NodeId id);

  // Adds node kNewcomer to the cluster, and removes node `lost`. REQUIRES:
  // has("members"), and start() was called with one newcomer.
  void replace(NodeId lost);

  // Resumes the frozen nodes, and restarts the killed ones.
  void repair();

  // Whether each node that runs has every acknowledged write.
  // REQUIRES: repair() was called.
  bool has_every_write();

  // Waits until each running node has this value. A follower learns of a commit
  // a moment later than the client.
  void wait_until_all_have(const std::string& key, const std::string& value);

  // Returns a numeric field of the leader's status. REQUIRES: the leader has
  // not died.
  std::uint64_t status_number(const std::string& field) const;

  // True if the leader, node 1, applied the write of `key` while a message to
  // `follower` was in flight: neither answered nor dropped.
  bool was_unanswered_when_applied(NodeId follower,
                                   const std::string& key) const;

  void report(const std::string& step) const { report_(step); }
  const std::string& stage() const { return stage_; }
  TestCluster& nodes() { return *nodes_; }

 private:
  ServerProcess& node(NodeId id) {
    return nodes_->node(has("peers") ? id : kLeader);
  }
  std::string name_of(NodeId id) const;
  ClientResult run_client_from(NodeId first,
                               std::vector<std::string> words) const;
  ClientResult get_at(NodeId id, const std::string& key) const;

  const std::string stage_;
  const std::string trace_;
  const Report report_;
  std::optional<TestCluster> nodes_;
  std::optional<Proxy> proxy_;
  std::set<NodeId> frozen_;
  std::set<NodeId> lost_;
  std::map<std::string, std::string> acknowledged_;  // values by their keys
};

}  // namespace raft
