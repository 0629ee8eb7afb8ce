// All that the tests of a hunt need: one Follower, or a whole Cluster. The real
// core of stage 6 runs inside. No message arrives and no time passes unless the
// test says so. A copy of a Follower or a Cluster drives the same nodes.
//
// Learners' files include this one, so later releases only add to it, and only
// inside its classes: any other name may be a learner's.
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
  Log applied = {};  // since the node last started
  std::map<NodeId, Index> match_index = {};  // by follower; only on a leader
  bool operator==(const NodeState&) const = default;
};

// AppendEntries, with terms in place of entries.
struct Append {
  Term term = 0;
  NodeId leader_id = 2;
  Index prev_log_index = 0;
  Term prev_log_term = 0;
  Log entries = {};
  Index leader_commit = 0;
};

class Nodes;

// Node 1 of five. The test plays the others, and makes up their requests.
class Follower {
 public:
  struct Start {
    Term term = 1;
    Log log = {};
    NodeId voted_for = kNoNode;
  };
  explicit Follower(const Start& start);

  // Sends a request. True if the node says yes; false if it says no, or nothing
  // yet. A RequestVote has term, candidate_id, last_log_index, last_log_term.
  bool grants(const RequestVote& request);
  bool accepts(const Append& request);

  // From now on the disk finishes no write, until the node restarts.
  void hold_disk();

  // The node crashes, and starts with what is durable on its disk.
  void restart();

  NodeState state() const;

 private:
  std::shared_ptr<Nodes> nodes_;
};

// A message that the test has taken off the network.
enum class Packet : std::size_t {};

// Nodes 1 to `size`. At first all are followers in term 1, with the log {1}.
// What a node sends waits in the network. A step that is not possible, such as
// a heartbeat of a follower, does nothing, unless it has a REQUIRES.
class Cluster {
 public:
  // A message in the network: the oldest from one node to another, or the next
  // after so many are `skipped`.
  struct Waiting {
    NodeId from = kNoNode;
    NodeId to = kNoNode;
    std::size_t skipped = 0;
  };

  explicit Cluster(NodeId size);

  // The election timeout of a node passes: it asks for votes in its next term.
  void time_out(NodeId id);
  // The node asks these for their votes, in a term that none of them has seen,
  // and hears their responses. Returns whether it leads. A new leader appends a
  // no-op entry and sends it (§8).
  bool campaign(NodeId id, const std::set<NodeId>& voters);
  // The same. REQUIRES: it wins.
  void elect(NodeId id, const std::set<NodeId>& voters);

  // A leader's heartbeat is due: it sends AppendEntries to all followers.
  void heartbeat(NodeId leader);
  // A client's command: the leader appends an entry, and sends it.
  void propose(NodeId leader);
  // The two talk until the leader knows that the follower has its entries up to
  // `last`. Later entries do not arrive.
  void replicate(NodeId leader, NodeId follower, Index last);

  // A client asks a node for a linearizable read. Returns a number for it.
  std::size_t read(NodeId id);
  // What the node had applied when it answered; nothing if it has not.
  std::optional<Log> answer(std::size_t read) const;

  // Delivers all that waits from one node to another, and then the responses.
  void call(NodeId from, NodeId to);
  // Delivers messages in the order in which they were sent, until none is left.
  void settle();
  // Takes the oldest message from one node to another. It is lost, unless the
  // test delivers it: late, or twice. REQUIRES: has(from, to).
  Packet take(NodeId from, NodeId to);
  void deliver(Packet packet);
  bool has(NodeId from, NodeId to) const;
  // The moves of a level, for a message that may not exist on every core. Of
  // an AppendEntries, only the entries up to `last` arrive.
  void deliver(const Waiting& message, Index last = UINT64_MAX);
  void lose(const Waiting& message);
  void duplicate(const Waiting& message);
  // Loses all messages that wait.
  void drop_all();
  // Until heal(), messages between these nodes and the others are lost.
  void partition(const std::set<NodeId>& side);
  void heal() { partition({}); }

  // The disk finishes no write until it is released, or the node crashes.
  void hold_disk(NodeId id);
  void release_disk(NodeId id);
  // A crash loses all that is not durable. A node that runs crashes first when
  // it restarts. Messages that arrive at a node that is down are lost.
  void crash(NodeId id);
  void restart(NodeId id);

  // REQUIRES: the node runs.
  NodeState state(NodeId id) const;
  // Prints all nodes, and the messages that wait. A failure does so, too.
  void show() const;

  // True if `log` has all of `prefix` at its start.
  static bool has_prefix(const Log& log, const Log& prefix);

 private:
  std::shared_ptr<Nodes> nodes_;
};

// "1 1 2"
std::string text_of(const Log& log);

}  // namespace raft::hunt

// For CPPUNIT_ASSERT_EQUAL on logs.
template <>
struct CppUnit::assertion_traits<raft::hunt::Log> {
  using Log = raft::hunt::Log;
  static bool equal(const Log& a, const Log& b) { return a == b; }
  static std::string toString(const Log& log) {
    return raft::hunt::text_of(log);
  }
};
