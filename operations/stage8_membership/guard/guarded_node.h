// A RaftNode behind its guard (raft_guard.h): what a server runs.
//
// The guard reads each message before Raft does, and may keep it back. It adds
// its own words to each that leaves, and its memory to each write. Raft knows
// nothing of it. All else is as in RaftNode, whose other functions are called
// directly.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "../../../stage8_membership/raft/raft_node.h"
#include "guarded_write.h"
#include "letter.h"
#include "raft_guard.h"

namespace raft {

// See Output, whose fields these are.
struct GuardedOutput {
  std::vector<Letter> messages = {};
  std::optional<GuardedWrite> write = {};
  std::vector<Entry> committed = {};
  std::vector<ReadResult> reads = {};
  std::optional<EntryId> received_snapshot = {};
  std::optional<ChangeResult> change = {};
  // Log the reason. Or end the process with it, if the node must stop: then
  // there is nothing else to do.
  std::optional<Objection> objection = {};

  bool empty() const {
    return messages.empty() && !write && committed.empty() && reads.empty() &&
           !received_snapshot && !change && !objection;
  }
};

class GuardedNode : public RaftNode {
 public:
  explicit GuardedNode(const GuardedOptions& options,
                       PersistentState state = {});

  // In place of RaftNode's.
  void tick();
  void receive(Letter letter);
  void written();
  GuardedOutput take_output();
  bool is_writing() const { return is_saving_ || RaftNode::is_writing(); }

  // True if the next Output has something, though nothing has happened.
  bool has_more() const { return has_news_ || last_applied() < commit_index(); }

  const Origin& origin() const { return guard_.origin(); }

  // A member of a new cluster that has never answered. It may have the data
  // that the others have lost. kNoNode if there is none. See also Replica.
  NodeId unheard_member() const {
    return guard_.unheard_member(log().configuration());
  }
  bool has_heard(NodeId id) const { return guard_.has_heard(id); }

  // On a leader, the format of commands that the programs of all nodes know. It
  // is 0 until each has answered this leader, or an earlier one.
  std::uint32_t common_format() const { return guard_.common_format(*this); }

  // What the others shall know of this server, and what they have said.
  void set_condition(const Condition& own) { guard_.set_condition(own); }
  std::uint64_t common_data_bytes_max() const {  // that all members can store
    return guard_.common_data_bytes_max(*this);
  }
  bool is_leader_stalled() const { return guard_.is_leader_stalled(); }

 private:
  std::optional<GuardedWrite> take_write();
  std::vector<Letter> marked(std::vector<Envelope> messages) const;

  Guard guard_;
  std::vector<Letter> answers_;  // of the guard, to what Raft has not read
  std::optional<Write> write_;  // of Raft; it waits for the guard's
  HardState hard_state_;  // the last one that was put out
  bool is_saving_ = false;  // a write of the guard alone is under way
  bool has_news_ = false;  // for all followers
};

}  // namespace raft
