// The API for the tests that you write in hunts D and E: a cluster that runs
// the real Raft code of stage 7 or 8. A node's state machine is a text, which
// lists all commands that the node has applied.
//
// Nodes exchange messages only within a function that says so, and no timer
// fires by itself. Messages that are still on their way when a function returns
// are lost. A TextCluster is not thread-safe, and its copies drive the same
// nodes.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it. Add only members of classes, because any other new
// name could clash with a learner's.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "common/node_id.h"
#include "learn/hunts/assertion.h"

namespace raft::hunt {

class TextCluster {
 public:
  // Nodes 1 to `size` are the members, at most 7. Node 1 leads, and its no-op
  // is entry 1. In hunt E, the other nodes up to 7 run, and wait to join.
  explicit TextCluster(NodeId size = 3);

  // The leader brings all nodes that it reaches up to date, and then sends them
  // the command. Returns true if that commits the command. The followers have
  // not heard of the commit yet. Returns false if the node is not the leader.
  bool write(NodeId leader, const std::string& command);

  // The node asks all nodes that it reaches for their votes, as if none had
  // heard from a leader for a long time. Returns whether the node is the leader
  // afterwards. A new leader's no-op has reached nobody yet. Even a lost
  // election may depose the old leader.
  bool elect(NodeId id);

  // Each leader sends heartbeats until the nodes that it reaches are up to
  // date.
  void settle();

  // The node takes a snapshot of its state machine, and discards the entries
  // that it has applied.
  void snapshot(NodeId id);

  // Until heal(), all messages between the nodes in `side` and the other nodes
  // are lost.
  void partition(const std::set<NodeId>& side);
  void heal() { partition({}); }

  // A node restarts with its snapshot and its log, and applies the log once a
  // leader tells it what is committed. restart() first crashes a running node.
  void crash(NodeId id);
  void restart(NodeId id);

  // Returns the commands that the node has applied: "a b". REQUIRES: the node
  // is running.
  std::string applied(NodeId id) const;

  // Prints all nodes. A failing test also prints them.
  void show() const;

  // The functions below are only for hunt E.

  // Begins a change to the configuration `members`. The leader first brings all
  // nodes that it reaches up to date. Then the new members catch up, and the
  // leader appends C_old,new, which has reached nobody yet. Returns false if
  // the leader does not get that far.
  bool change(NodeId leader, const std::set<NodeId>& members);

  // The leader replicates its log until the last entry is committed. Returns
  // false if the entry can't be committed. After C_old,new, the leader appends
  // C_new, which has reached nobody yet. A leader that is not in C_new accepts
  // no write once C_new is committed. During a change, write() only appends its
  // command and then acts as commit().
  bool commit(NodeId leader);

  // Returns the configuration that the node uses: "1 2 3", or "1 2 3 -> 3 4 5"
  // for C_old,new. It is empty for a new node that has none yet. REQUIRES: the
  // node is running.
  std::string members(NodeId id) const;

 private:
  class Nodes;
  std::shared_ptr<Nodes> nodes_;
};

}  // namespace raft::hunt
