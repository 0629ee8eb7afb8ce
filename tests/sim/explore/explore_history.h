// What has happened in a cluster that the explorer looks at, as far as Figure 3
// has something to say about it: who led, and what was committed.
#pragma once

#include <string>
#include <vector>

#include "tests/sim/explore/explore_server.h"

namespace raft {

class History {
 public:
  // Server `id` has taken a step, and `servers` are all of them after it. What
  // is violated by that, or an empty text.
  std::string add(NodeId id,
                  const RaftNode& before,
                  const RaftNode& after,
                  const std::vector<const RaftNode*>& servers);

  friend std::string text_of(const History& history, const Renaming& names);
  bool operator==(const History&) const = default;

 private:
  struct Committed {
    Entry entry = {};
    Term term = 0;  // of the server that committed it first
    bool operator==(const Committed&) const = default;
  };

  bool note_leader(NodeId id, const RaftNode& node);
  bool note_committed(const RaftNode& node);
  bool has_committed(const RaftNode& leader) const;

  std::vector<NodeId> leaders_;  // by term, from 1
  std::vector<Committed> committed_;  // by index, from 1
};

std::string text_of(const History& history, const Renaming& names);

// For a story.
std::string name_of(const Envelope& envelope);
std::string summary_of(const RaftNode& node);

}  // namespace raft
