// A cluster of GuardedNodes that is driven by hand: no message arrives and no
// time passes unless the test says so. A disk write ends at once. The state
// machine is a text of all commands that were applied.
//
//   GuardedCluster cluster({.founders = 3});
//   cluster.write(1, "a");
//   cluster.settle_heartbeats(1, 1);
//   cluster.crash(3);
//   cluster.disk(3) = {};  // an operator's mistake
//   cluster.restart(3);
//   cluster.settle_heartbeats(1, 1);
//   cluster.stop_reason(3);  // the guard's objection
//
// Unless a backup is restored, it checks two properties of Figure 3: Election
// Safety, and State Machine Safety.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "tests/guard/guarded_nodes.h"

namespace raft {

class GuardedCluster {
 public:
  // The newest command format that each node supports.
  static constexpr std::uint32_t kFormat = 3;

  struct Setup {
    NodeId founders = 3;
    NodeId leader = 1;  // or kNoNode: nobody leads yet
  };

  // Starts all nodes, with empty logs.
  explicit GuardedCluster(Setup setup);

  // A crash loses all but the disk. A running node crashes before it restarts.
  void crash(NodeId id) { servers_.at(id).node.reset(); }
  void restart(NodeId id);

  // Replaces the node's disk by a backup with that checksum, which holds the
  // `commands` up to the entry `last`. REQUIRES: the node is down.
  void restore(NodeId id,
               std::uint32_t backup,
               EntryId last,
               const std::string& commands);

  // The node stands for election, in the first term that none of `voters` has
  // seen. Its earlier messages are lost, and its requests are on the wire.
  void campaign_in_new_term(NodeId id, const std::set<NodeId>& voters);
  // The node wins such an election. Only `voters` get its requests, and its
  // first entry is still on the wire.
  void elect(NodeId id, const std::set<NodeId>& voters);
  // The node wins an election in which it asks all nodes, and sends them a
  // heartbeat. REQUIRES: it does not lead, and its log is up-to-date.
  void lead(NodeId id);

  // The messages of a proposal stay on the wire. write() also settles.
  // REQUIRES: the node leads.
  void propose_at(NodeId id, std::string command);
  void write(NodeId id, std::string command);
  // Asks the node to replace the members. Returns false if it does not begin.
  bool change(NodeId id, const std::set<NodeId>& members);

  // Time passes for one leader. Its heartbeats stay on the wire.
  void tick_to_heartbeat(NodeId id);
  // Settles, and does so again after each of the leader's next heartbeats.
  void settle_heartbeats(int heartbeats, NodeId id);
  // Time passes for all nodes. All messages arrive between two ticks.
  void pass(int ticks);

  // Takes the oldest message from one node to another off the wire.
  // REQUIRES: there is one.
  Letter take(NodeId from, NodeId to);
  // The letter is lost if its receiver is down.
  void deliver(const Letter& letter);
  // Delivers the messages in the order of sending, until the wire is empty.
  void settle();
  void drop_all() { wire_.clear(); }

  // Until heal(), the messages between two nodes are lost, or all of one node.
  void cut_link(NodeId one, NodeId other);
  void cut(NodeId id);
  void heal() { cut_links_.clear(); }

  // REQUIRES: the node runs.
  GuardedNode& node(NodeId id) { return servers_.at(id).node.value(); }
  Role role(NodeId id) { return node(id).role(); }
  Term term(NodeId id) { return node(id).current_term(); }

  // A test may change a disk while its node is down.
  GuardedDisk& disk(NodeId id) { return servers_.at(id).disk; }
  // Returns the commands in the node's state machine: "a b".
  const std::string& state(NodeId id) const { return servers_.at(id).state; }
  // Returns why the guard has stopped the node. Empty if it has not, since the
  // node last started.
  const std::string& stop_reason(NodeId id) const {
    return servers_.at(id).stop_reason;
  }

 private:
  struct Server {
    GuardedDisk disk = {};
    std::optional<GuardedNode> node = {};  // empty while it is down
    Index last_applied = 0;
    std::string state = {};
    std::string chunks = {};  // received so far, of the leader's snapshot
    std::string stop_reason = {};
  };

  void tick(NodeId id);
  void campaign(NodeId id);
  void process(NodeId id);
  void finish(NodeId id, const GuardedWrite& write);
  void apply(NodeId id, const Entry& entry);
  void install(NodeId id, EntryId last);
  void send(Letter letter);

  const NodeId founders_;
  std::map<NodeId, Server> servers_;
  std::uint32_t starts_ = 0;  // gives each start its seed and cluster number
  std::deque<Letter> wire_;
  std::set<std::pair<NodeId, NodeId>> cut_links_;
  bool is_favoring_ = false;  // candidates: see tests/paper/members_in_log.h

  // A backup founds another cluster, which uses the same terms and indexes.
  bool has_restored_ = false;
  std::map<Term, NodeId> led_by_;
  std::map<Index, Entry> committed_;
};

}  // namespace raft
