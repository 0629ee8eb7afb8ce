// The notes below the playground's table. They name state in a node's memory
// that the table has no column for, and without which the cluster's behavior
// would look like a bug.
#pragma once

#include <map>

#include "learn/playground/english.h"
#include "learn/playground/report.h"
#include "tests/sim/server/sim_server.h"

namespace raft::playground {

// Returns a note if the server's memory still has entries that its snapshot has
// replaced. REQUIRES: the server is running.
Sentences notes_on_kept_entries(const SimServer& server);

// Finds followers that have lost entries after they have acknowledged them.
class LostEntries {
 public:
  // Call this when a node sends a message.
  void note_sent(const Letter& letter, const RaftNode& sender);

  // Returns a note for each leader whose match_index for a follower still
  // covers entries that the follower has lost. A follower in a later term than
  // the leader does not count.
  Sentences notes_on(const ClusterView& view) const;

 private:
  // A leader's match_index for a follower, at its last AppendEntries to it.
  struct Match {
    Term term = 0;
    Index index = 0;
  };

  std::map<Link, Match> matches_;  // from the leader to the follower
};

}  // namespace raft::playground
