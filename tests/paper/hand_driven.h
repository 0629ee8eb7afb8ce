// A cluster that is driven by hand: no message arrives, no time passes and
// nothing is lost unless the test says so. What a node puts out is processed at
// once and in order, but for a write to a disk that is held; its messages then
// wait on the wire.
//
//   HandDriven cluster({.term = 2, .logs = {{1, 2}, {1}, {1, 1}}});
//   cluster.propose("x");
//   cluster.deliver(cluster.take(1, 2));
//   cluster.settle();
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/paper/nodes.h"
#include "tests/support/logs.h"

namespace raft {

class HandDriven {
 public:
  struct Spec {
    Term term = 1;
    std::vector<std::vector<Term>> logs = {{}, {}, {}};  // of nodes 1, 2, …
    std::size_t message_bytes_max = 1024 * 1024;
    std::uint64_t seed = 1;  // of what is random
    bool is_led = true;  // or all are in that term, and nobody leads yet
  };

  // All nodes run, and node 1 leads, unless that is not asked for. Its first
  // messages are on the wire.
  explicit HandDriven(Spec spec);

  // REQUIRES: the node runs.
  RaftNode& node(NodeId id) { return *servers_.at(id).node; }
  RaftNode& leader() { return node(kLeader); }
  std::string terms(NodeId id) { return terms_in(node(id).log()); }
  bool is_running(NodeId id) const { return servers_.at(id).node != nullptr; }
  NodeId size() const { return servers_.size(); }

  // What the node has put out and applied since it last started, and what it
  // has stored.
  const std::vector<Output>& outputs(NodeId id) const;
  const std::vector<Entry>& applied(NodeId id) const;
  const std::vector<Entry>& disk(NodeId id) const;
  const Disk& whole_disk(NodeId id) const { return servers_.at(id).disk; }

  Index propose(std::string command) {
    return propose_at(kLeader, std::move(command));
  }
  Index propose_at(NodeId id, std::string command);
  void tick_to_heartbeat(NodeId id = kLeader);

  // Takes the oldest message from one node to another off the wire: it is lost,
  // held, or delivered once, twice, later. REQUIRES: there is one.
  Envelope take(NodeId from, NodeId to);
  bool has(NodeId from, NodeId to) const;
  std::size_t on_the_wire() const { return wire_.size(); }
  void drop_all() { wire_.clear(); }

  // Lost if the node is down.
  void deliver(const Envelope& envelope);

  // A round trip of the oldest request from one node to another.
  void call(NodeId from, NodeId to) {
    deliver(take(from, to));
    if (has(to, from)) deliver(take(to, from));
  }

  // Delivers the message that was sent first. False if there is none.
  bool deliver_next();

  // Delivers until the wire is empty, in the order in which messages were sent.
  void settle();
  void settle_heartbeats(int heartbeats, NodeId id = kLeader);

  // Everything to and from the node is lost, until it is healed.
  void cut(NodeId id) { cut_.insert(id); }
  void heal(NodeId id) { cut_.erase(id); }
  bool is_cut(NodeId id) const { return cut_.contains(id); }

  // The disk of the node finishes no write until it is released. The node goes
  // on meanwhile.
  void hold_disk(NodeId id) { servers_.at(id).is_held = true; }
  void release_disk(NodeId id);
  bool is_held(NodeId id) const { return servers_.at(id).is_held; }

  // All but what is stored is lost. A node that runs crashes before it starts.
  void crash(NodeId id);
  void restart(NodeId id);

  // What is stored is lost too. REQUIRES: the node is down.
  virtual void wipe_disk(NodeId id);

  // How many messages were sent, and bytes of commands in them.
  std::size_t sent(NodeId from, NodeId to) { return sent_[{from, to}]; }
  std::size_t command_bytes_sent() const { return command_bytes_sent_; }

  // Takes what the node has to put out, and does it. For a test that has called
  // the node directly.
  void process(NodeId id);

 protected:
  // What a cluster does in another way when its nodes take snapshots.
  virtual RaftNode start(NodeId id, const Disk& disk, const NodeSpec& spec);
  virtual void store(NodeId id, Disk& disk, const Write& write);
  virtual void apply(NodeId id, const Output& output);
  virtual void send(Envelope envelope);

  Disk& changeable_disk(NodeId id) { return servers_.at(id).disk; }

 private:
  struct Server {
    Disk disk = {};
    std::unique_ptr<RaftNode> node = {};  // null while down
    std::vector<Entry> applied = {};
    std::vector<Output> outputs = {};
    bool is_held = false;
    std::optional<Write> write = {};  // under way, if the disk is held
  };

  NodeSpec spec_of(NodeId id) const;
  void lead_first();
  void finish(NodeId id, const Write& write);

  const Spec spec_;
  std::map<NodeId, Server> servers_;
  std::uint64_t starts_ = 0;
  std::vector<Envelope> wire_;
  std::set<NodeId> cut_;
  std::map<std::pair<NodeId, NodeId>, std::size_t> sent_;
  std::size_t command_bytes_sent_ = 0;
};

inline const AppendEntries& request_in(const Envelope& envelope) {
  return std::get<AppendEntries>(envelope.message);
}

inline const AppendEntriesResult& result_in(const Envelope& envelope) {
  return std::get<AppendEntriesResult>(envelope.message);
}

}  // namespace raft
