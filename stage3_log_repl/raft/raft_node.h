// One server's part in replicating the log, as a pure function of its inputs.
//
// A RaftNode does no I/O, owns no thread and reads no clock. The shell around
// it (replica.cc) feeds it ticks, proposals and messages, then takes an Output
// and processes it. The same inputs always give the same outputs, so a test can
// replay any history.
//
// The leader and its term are fixed for ever. While the leader is away, nobody
// can write.
//
// "Leaders:" or "AppendEntries 2:" in a comment names a rule or a step of the
// paper's Figure 2.
//
// Not thread-safe: one thread at a time.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "quorum.h"
#include "raft_log.h"
#include "raft_message.h"

namespace raft {

struct RaftOptions {
  NodeId id = kNoNode;
  std::vector<NodeId> members = {};  // of the cluster, this node included
  NodeId leader = kNoNode;  // fixed for ever
  Term term = 1;  // of that leader
  int heartbeat_ticks = 5;
  std::size_t message_bytes_max = 1024 * 1024;  // of commands in a message
  std::size_t apply_bytes_max = 64 * 1024;  // of commands in an Output
};

// One write to the disk, and the messages that must wait until it is durable:
// they tell other nodes what this node has stored (Fig. 2).
struct Write {
  // 1. Store, in place of all stored entries from the first one's index on.
  std::vector<Entry> entries = {};
  // 2. Send, once the entries are durable. Losing messages is allowed.
  std::vector<Envelope> messages = {};
};

// What the shell must do.
struct Output {
  // Write, and call written() when the entries are durable.
  std::optional<Write> write = {};
  // Apply, each exactly once, in this order.
  std::vector<Entry> committed = {};

  bool empty() const { return !write && committed.empty(); }
};

enum class Role { kFollower, kLeader };

class RaftNode {
 public:
  // `log` is what stable storage held when the server last stopped.
  explicit RaftNode(RaftOptions options, RaftLog log = {});

  // One unit of logical time has passed.
  void tick();

  // Appends `command` to the leader's log and returns its index. Returns
  // nothing when this node is not the leader. A returned index is a promise of
  // nothing yet: see Output::committed.
  std::optional<Index> propose(std::string command);

  // A message has arrived. Duplicates, losses and reorderings are expected.
  // Each request is answered exactly once, in order.
  void receive(const Envelope& envelope);

  // The entries of the last Output's write are durable.
  void written();

  // Moves out all output since the last call. A leader first commits what it
  // can, and makes the messages that are due.
  // REQUIRES: written() was called after the last write.
  Output take_output();

  Role role() const;
  NodeId leader() const { return options_.leader; }
  Term current_term() const { return options_.term; }
  Index commit_index() const { return commit_index_; }
  Index last_applied() const { return last_applied_; }
  const RaftLog& log() const { return log_; }

  // What a leader knows of `peer` (Fig. 2, volatile state on leaders).
  // REQUIRES: this node leads, and `peer` is another member.
  Index next_index(NodeId peer) const { return progress_.at(peer).next_index; }
  Index match_index(NodeId peer) const {
    return progress_.at(peer).match_index;
  }
  // In ticks, since the peer's last result, or since the start.
  std::int64_t ticks_since_response(NodeId peer) const {
    return progress_.at(peer).ticks_since_response;
  }

  // True on a leader if a majority, itself included, has answered within ten
  // heartbeats. Otherwise new proposals would only pile up.
  bool has_active_quorum() const;

 private:
  friend class ObservedNode;  // only reads, for the log output

  // What the leader knows of a follower (Fig. 2, volatile state on leaders).
  struct Progress {
    Index next_index = 1;
    Index match_index = 0;
    bool in_flight = false;  // an AppendEntries without a result yet
    bool is_heartbeat_due = true;
    std::int64_t ticks_since_response = 0;
  };

  std::optional<Write> take_write();
  std::vector<Entry> take_committed();
  bool is_leader() const { return role() == Role::kLeader; }
  void append(const Entry& entry);
  void send(NodeId to, Message message);

  // raft_replication.cc: the leader's side (§5.3), and the follower's.
  void replicate();
  AppendEntries make_append_entries(Progress& progress);
  void handle(NodeId from, const AppendEntriesResult& result);
  void advance_commit_index();
  void commit_to(Index index);
  void handle(NodeId from, const AppendEntries& args);
  void store(const std::vector<Entry>& entries);
  void reject(NodeId to, const AppendEntries& args);

  const RaftOptions options_;
  const Quorum quorum_;

  // Persistent state on all servers.
  RaftLog log_;

  // Volatile state on all servers.
  Index commit_index_ = 0;
  Index last_applied_ = 0;  // handed out in Output::committed
  int ticks_left_ = 0;  // to the next heartbeat

  // Volatile state on leaders.
  std::map<NodeId, Progress> progress_;

  // What the shell has, and what it has not taken yet.
  Index taken_index_ = 0;  // last entry handed out to be stored
  Index durable_index_ = 0;  // last entry that is durable
  std::vector<Envelope> outbox_;
};

}  // namespace raft
