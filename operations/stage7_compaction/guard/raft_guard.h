// What protects a cluster from slips of its operators. The paper has no such
// rules.
//
//   The slip                  What the guard compares   What it does
//   data of another cluster   the origins of two logs   ignores the sender, or
//                                                       stops this node
//
// It stands before Raft, which knows nothing of it: a GuardedNode shows it each
// message before Raft reads that, and before it is sent. What a guard adds to a
// message is for other guards.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../../../stage7_compaction/raft/raft_node.h"
#include "guarded_write.h"
#include "letter.h"

namespace raft {

struct GuardedOptions : RaftOptions {
  GuardedOptions() = default;
  GuardedOptions(const RaftOptions& options) : RaftOptions(options) {}

  // What stable storage held when the server last stopped.
  GuardMemory memory = {};
  std::uint32_t cluster_number = 0;  // for a new cluster; drawn at each start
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
  Letter mark(Envelope envelope) const;

  // For a leader that has committed what it can. True if its followers must
  // hear of that at once.
  bool note_commit(const RaftNode& leader);

  // What the guard must still know after a restart, if that has changed. And
  // whether it is reason enough for a write.
  std::optional<GuardMemory> save();
  bool must_save() const { return memory() != saved_; }

  const Origin& origin() const { return origin_; }

  // Why the node has not read a message, or must stop.
  std::optional<Objection> take_objection();

 private:
  bool is_foreign(const Letter& request);
  GuardMemory memory() const { return {.origin = origin_}; }
  bool object(NodeId from, std::string reason, bool must_stop = false);

  const GuardedOptions options_;
  Origin origin_;
  GuardMemory saved_;  // the last one that was handed out to be stored
  std::optional<Objection> objection_;
};

}  // namespace raft
