// What protects a cluster from slips of its operators. The paper has no such
// rules.
//
//   The slip                  What the guard compares   What it does
//   data of another cluster   the origins of two logs   ignores the sender, or
//                                                       stops this node
//   a member has lost data    its log with how far it   stops it, and gives it
//                             had stored that           no vote
//   a majority has lost data  committed entries with    does not follow the
//                             those of the leader       leader
//   two machines run as one   numbers that each         stops the one at the
//   node                      process has drawn         wrong address
//
// It stands before Raft, which knows nothing of it: a GuardedNode shows it each
// message before Raft reads that, and before it is sent. What a guard adds to a
// message is for other guards.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "../../../stage8_membership/raft/raft_node.h"
#include "guarded_write.h"
#include "letter.h"

namespace raft {

struct GuardedOptions : RaftOptions {
  GuardedOptions() = default;
  GuardedOptions(const RaftOptions& options) : RaftOptions(options) {}

  // What stable storage held when the server last stopped.
  GuardMemory memory = {};
  // A node that has lost its disk begins with the backup of its cluster again.
  bool restores_again = false;
  std::uint32_t cluster_number = 0;  // for a new cluster; drawn at each start
  std::uint32_t process = 0;  // drawn at each start
  std::uint32_t format = 0;  // of the commands that this program knows
};

// Of a server, which its guard tells the others.
struct Condition {
  std::uint64_t data_bytes_max = 0;  // that it can store; 0: unknown
  bool is_stalled = false;  // it leads, and commits nothing
};

class Guard {
 public:
  explicit Guard(const GuardedOptions& options);

  // False if `node` must not read the message. Then `answers` gets what is sent
  // instead.
  bool admits(const Letter& letter,
              const RaftNode& node,
              std::vector<Letter>& answers);

  // What `node` reads in place of a letter that is not admitted, if anything.
  std::optional<Message> stand_in(const Letter& letter,
                                  const RaftNode& node) const;

  // The same message, as it leaves.
  Letter mark(Envelope envelope, const RaftNode& node) const;

  // For a leader that has committed what it can. True if its followers must
  // hear of that at once.
  bool note_commit(const RaftNode& leader);

  // What the guard must still know after a restart, if that has changed. And
  // whether it is reason enough for a write.
  std::optional<GuardMemory> save();
  bool must_save() const;
  void tick() { ++ticks_since_save_; }

  const Origin& origin() const { return origin_; }

  // Why the node has not read a message, or must stop.
  std::optional<Objection> take_objection();

  // See GuardedNode.
  NodeId unheard_member(const Configuration& latest) const;
  bool has_heard(NodeId id) const { return stored_by(id) != 0; }

  std::uint32_t common_format(const RaftNode& leader) const;

  void set_condition(const Condition& condition) { condition_ = condition; }
  std::uint64_t common_data_bytes_max(const RaftNode& leader) const;
  bool is_leader_stalled() const { return is_leader_stalled_; }

 private:
  // A process that asks for votes as a member, and may not be that member.
  struct Suspect {
    std::uint32_t process = 0;
    int questions = 0;  // to the member's address, without an answer
    bool is_copy = false;
  };

  bool is_foreign(const Letter& request);
  GuardMemory memory() const {
    return {.origin = origin_, .stored = {stored_.begin(), stored_.end()}};
  }
  bool object(NodeId from, std::string reason, bool must_stop = false);

  // raft_lost_data.cc
  void take_stored(std::map<NodeId, Index> stored);
  Index stored_by(NodeId id) const {  // 0 if it is no member
    return stored_.contains(id) ? stored_.at(id) : 0;
  }
  bool has_lost_data(const Letter& request, const RaftNode& node);
  bool leader_has_lost_data(const Letter& request, const RaftNode& node);
  bool candidate_has_lost_data(const Letter& request) const;
  Index committed_index(const RaftNode& node) const;

  // raft_duplicate_id.cc
  void note_process(NodeId id, std::uint32_t process) {
    if (process != 0) processes_[id] = process;  // 0: of an older program
  }
  void note_result(const Letter& result);
  bool is_vote_for_other(const Letter& letter);
  std::uint32_t candidate_of(const Letter& letter) const;
  bool may_be_copy(const Letter& request,
                   const RaftNode& node,
                   std::uint32_t& suspect,
                   std::vector<Letter>& answers);

  const GuardedOptions options_;
  Origin origin_;
  std::map<NodeId, Index> stored_;  // see GuardMemory
  GuardMemory saved_;  // the last one that was handed out to be stored
  int ticks_since_save_ = 0;
  EntryId lacking_;  // a committed entry that the leader of that term lacks
  std::map<NodeId, std::uint32_t> processes_;  // that answer as the members
  std::map<NodeId, std::uint32_t> candidates_;  // whose requests Raft has read
  std::map<NodeId, Suspect> suspects_;
  std::map<NodeId, std::uint32_t> formats_;  // of programs that were heard
  std::optional<Objection> objection_;
  Condition condition_;
  std::map<NodeId, std::uint64_t> data_limits_;  // of the others
  bool is_leader_stalled_ = false;
};

}  // namespace raft
