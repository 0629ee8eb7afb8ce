// Describes in sentences what a playground command has done to the logs. It
// compares each disk with its earlier content, and watches each leader's commit
// index.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "learn/playground/english.h"
#include "learn/playground/traffic.h"
#include "tests/sim/server/sim_server.h"

namespace raft::playground {

class LogStory {
 public:
  // Call this before a server starts, so that the content of its disk is not
  // reported as new.
  void note_disk(const SimServer& server);

  // Call these when a node has started, and each time it has handled a batch
  // of events (a run of its replica).
  void note_start(NodeId id, const RaftNode& node);
  void note_run(NodeId id,
                const RaftNode& node,
                const ReplicaOutput& output,
                Turn turn);

  // Returns the sentences for all changes since the last call. `servers` must
  // be all servers, sorted by id.
  Story take(const std::vector<const SimServer*>& servers);

 private:
  // The state of a server that earlier sentences have already described.
  struct Told {
    Durable disk = {};
    std::uint64_t installs = 0;  // the number of snapshots from a leader
  };

  // The entries that a leader has newly committed: [first, last].
  struct Commit {
    Index first = 0;
    Index last = 0;
    Turns turns = {};
  };

  // Adds the sentences about commits_ to `story`. If the last sentence is about
  // a single entry, `just_told` is its index, and otherwise 0.
  void add_commits(Index just_told, Story& story);

  std::map<NodeId, Told> told_;
  std::map<NodeId, Index> commit_indexes_;

  // These are not yet described.
  std::map<NodeId, Commit> commits_;  // by leader
  std::vector<NodeId> writers_;  // the node of each write of entries, in order
  std::map<NodeId, Turns> writing_;  // each node's turns with such a write
  std::map<NodeId, Turns> installing_;  // the same for a leader's snapshot
  std::set<NodeId> outsiders_;  // that have taken a snapshot as no members
};

}  // namespace raft::playground
