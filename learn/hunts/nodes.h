// The Raft nodes and the network behind a Follower or a Cluster of hunt.h. They
// extend HandDriven, the fixture of the course's own scenario tests, with a
// network from which a test can pick any message.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "learn/hunts/hunt.h"
#include "learn/hunts/observer.h"
#include "tests/paper/hand_driven.h"

namespace raft::hunt {

// Ends the test with the message `otherwise` if the condition is false.
void require(bool condition, const std::string& otherwise);

std::string name_of(NodeId id);  // "node 1"

class Nodes final : public HandDriven {
 public:
  using Filter = std::function<bool(const Envelope&)>;

  // Starts `size` nodes, each with the persistent state `start`. draw() shows
  // only the first `shown` nodes.
  Nodes(NodeId size, const Follower::Start& start, NodeId shown);
  ~Nodes();

  // These four end the test if there is no such node.
  void require_node(NodeId id) const;
  bool runs(NodeId id) const;
  bool leads(NodeId id);
  NodeState state(NodeId id);  // REQUIRES: it runs.

  // Fires the election timeout. Does nothing unless the node is a running
  // follower or candidate.
  void time_out(NodeId id);

  // These remove the oldest message that passes the filter, or all such
  // messages, from the network.
  std::optional<Envelope> take_first(const Filter& filter);
  std::vector<Envelope> take_all(const Filter& filter);

  // Delivers the message, unless a partition is in its way.
  void arrive(const Envelope& envelope);

  // Returns a text that shows the nodes and the waiting messages.
  std::string draw();

  std::deque<Envelope> waiting;  // the messages in the network, oldest first
  std::vector<Envelope> packets;  // the messages that the test has taken
  std::set<NodeId> side;  // the nodes on one side of the partition
  // For each read, by its number: the entries that were applied when it was
  // answered, if it has been.
  std::vector<std::optional<Log>> answers;
  std::string remark;  // describes a Follower's last request, for draw()
  Moment moment = new_moment();
  // If set, it is called with a node's id after each Output of that node.
  std::function<void(NodeId)> on_output;

 private:
  RaftNode start(NodeId id, const Disk& disk, const NodeSpec& spec) override;
  void apply(NodeId id, const Output& output) override;
  void send(Envelope envelope) override;
  bool is_cut_off(const Envelope& envelope) const;

  const NodeId shown_;
};

}  // namespace raft::hunt
