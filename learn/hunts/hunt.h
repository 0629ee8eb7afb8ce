// The API for the tests that you write in hunts 1 to 8. A test drives either a
// single Follower or a whole Cluster. Each node runs the "core" of stage 6: the
// class RaftNode, which holds Raft's logic. No message arrives and no time
// passes unless the test says so. A copy of a Follower or a Cluster drives the
// same nodes as the original.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it. Add only members of its classes, because any other new
// name could clash with a learner's.
#pragma once

#include <cppunit/TestAssert.h>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "learn/hunts/assertion.h"
#include "raft/raft_state.h"

namespace raft::hunt {

// A log as the paper draws it: the terms of its entries. log[0] is entry 1.
using Log = std::vector<Term>;

// A copy of a node's state, with the names of Figure 2.
struct NodeState {
  NodeId id = kNoNode;
  Role role = Role::kFollower;  // or kCandidate, or kLeader
  Term current_term = 0;
  NodeId voted_for = kNoNode;
  Log log = {};
  Index commit_index = 0;
  Log applied = {};  // the entries applied since the node last started
  // On a leader, the matchIndex of each follower. Empty on other nodes.
  std::map<NodeId, Index> match_index = {};
  bool operator==(const NodeState&) const = default;
};

// An AppendEntries request. `entries` holds only the term of each entry.
struct Append {
  Term term = 0;
  NodeId leader_id = 2;
  Index prev_log_index = 0;
  Term prev_log_term = 0;
  Log entries = {};
  Index leader_commit = 0;
};

class Nodes;

// Node 1 of a cluster of five. The test plays the other nodes, and makes up
// their requests.
class Follower {
 public:
  // The persistent state with which the node starts. Name the fields in this
  // order, which is not that of Figure 2.
  struct Start {
    Term term = 1;
    Log log = {};
    NodeId voted_for = kNoNode;
  };
  explicit Follower(const Start& start);

  // Each of these sends a request to the node. Returns true if the node grants
  // the vote or accepts the entries. Returns false if it refuses, or has not
  // responded yet. A RequestVote has the fields term, candidate_id,
  // last_log_index and last_log_term.
  bool grants(const RequestVote& request);
  bool accepts(const Append& request);

  // From now on, the node's disk finishes no write, until the node restarts.
  void hold_disk();

  // Crashes the node, and starts it again with the state that is durable on its
  // disk.
  void restart();

  NodeState state() const;

 private:
  std::shared_ptr<Nodes> nodes_;
};

// A handle for a message that the test has removed with Cluster::take().
enum class Packet : std::size_t {};

// A cluster of the nodes 1 to `size`. At first, all nodes are followers in term
// 1, with the log {1}. A message that a node sends waits in the network until
// the test delivers it. A call that is not possible, such as heartbeat() on a
// follower, does nothing. But a call that violates a REQUIRES ends the test.
class Cluster {
 public:
  // Selects one of the messages that wait on their way from node `from` to node
  // `to`. With `skipped` 0 it is the oldest, with 1 the second oldest, and so
  // on.
  struct Waiting {
    NodeId from = kNoNode;
    NodeId to = kNoNode;
    std::size_t skipped = 0;
  };

  explicit Cluster(NodeId size);

  // Fires the node's election timeout, so it asks for votes in its next term.
  void time_out(NodeId id);
  // Runs an election: the node asks `voters` for their votes, in a term that
  // none of them has seen, and receives their responses. Returns whether the
  // node is the leader afterwards. A new leader appends a no-op entry and sends
  // it (§8).
  bool campaign(NodeId id, const std::set<NodeId>& voters);
  // Runs an election, as campaign() does. REQUIRES: the node wins.
  void elect(NodeId id, const std::set<NodeId>& voters);

  // Makes the leader send a heartbeat: an AppendEntries to each follower.
  void heartbeat(NodeId leader);
  // Gives the leader a client's command. It appends an entry, and sends it.
  void propose(NodeId leader);
  // Exchanges messages between the two nodes until the leader knows that the
  // follower has its entries up to index `last`. Later entries do not arrive.
  void replicate(NodeId leader, NodeId follower, Index last);

  // Asks the node for a linearizable read. Returns an id to pass to answer().
  std::size_t read(NodeId id);
  // Returns the entries that the node had applied when it answered that read,
  // or std::nullopt if it has not answered.
  std::optional<Log> answer(std::size_t read) const;

  // Delivers all waiting messages from node `from` to node `to`, and then all
  // waiting responses in the other direction.
  void call(NodeId from, NodeId to);
  // Delivers messages in the order in which they were sent, until none is left.
  void settle();
  // Removes the oldest message from node `from` to node `to` from the network.
  // The message is lost unless the test delivers it. REQUIRES: has(from, to).
  Packet take(NodeId from, NodeId to);
  // Delivers a message from take(). A test may do so late, or more than once.
  void deliver(Packet packet);
  // Returns whether a message from node `from` to node `to` is waiting.
  bool has(NodeId from, NodeId to) const;
  // These three deliver, drop or duplicate a waiting message, as the player of
  // a level (./play levels) does. They do nothing if there is no such message.
  // Of an AppendEntries, only the entries up to index `last` arrive.
  void deliver(const Waiting& message, Index last = UINT64_MAX);
  void lose(const Waiting& message);
  void duplicate(const Waiting& message);
  // Drops all waiting messages.
  void drop_all();
  // Until heal(), all messages between the nodes in `side` and the other nodes
  // are lost.
  void partition(const std::set<NodeId>& side);
  void heal() { partition({}); }

  // After hold_disk(), the node's disk finishes no write until release_disk(),
  // or until the node crashes.
  void hold_disk(NodeId id);
  void release_disk(NodeId id);
  // A crash loses all state that is not durable. Messages that arrive at a
  // crashed node are lost. restart() first crashes the node if it is running.
  void crash(NodeId id);
  void restart(NodeId id);

  // Returns a copy of the node's state. REQUIRES: the node is running.
  NodeState state(NodeId id) const;
  // Prints all nodes and the waiting messages. A failing test also prints them.
  void show() const;

  // Returns whether `log` begins with all entries of `prefix`.
  static bool has_prefix(const Log& log, const Log& prefix);

 private:
  std::shared_ptr<Nodes> nodes_;
};

// Returns the log's terms as text: "1 1 2".
std::string text_of(const Log& log);

}  // namespace raft::hunt

// Lets CPPUNIT_ASSERT_EQUAL compare and print logs.
template <>
struct CppUnit::assertion_traits<raft::hunt::Log> {
  using Log = raft::hunt::Log;
  static bool equal(const Log& a, const Log& b) { return a == b; }
  static std::string toString(const Log& log) {
    return raft::hunt::text_of(log);
  }
};
