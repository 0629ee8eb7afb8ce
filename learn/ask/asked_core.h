// Runs the stage's own RaftNode, the "core", to decide single facts: whether a
// server votes for a candidate, how a follower's log changes, and how far a
// leader commits.
//
//   AskedCore core(5);
//   core.votes({1, 2}, {1, 3});  // true: the candidate's last term is later
//
// Each result comes from real RaftNodes that exchange real messages.
#pragma once

#include <algorithm>
#include <vector>

#include "raft/raft_node.h"

namespace raft {

using Terms = std::vector<Term>;  // a log, as the terms of its entries
using Logs = std::vector<Terms>;  // the logs of S1, S2 and so on

inline Term last_term(const Terms& log) {
  return log.empty() ? 0 : log.back();
}

inline bool has_entry(const Terms& log, const EntryId& entry) {
  return entry.index > 0 && entry.index <= log.size() &&
         log[entry.index - 1] == entry.term;
}

inline bool begins_with(const Terms& log, const Terms& start) {
  return log.size() >= start.size() &&
         std::equal(start.begin(), start.end(), log.begin());
}

inline Terms terms_of(const std::vector<Entry>& entries) {
  Terms terms;
  for (const Entry& entry : entries) terms.push_back(entry.term);
  return terms;
}

// A possible state of a follower at the end of its leader's term.
struct FollowerState {
  Terms log = {};  // on its disk
  Index match_index = 0;  // the leader's match_index for this follower
  bool operator==(const FollowerState&) const = default;
};

class AskedCore {
 public:
  // `servers` is the size of the cluster.
  explicit AskedCore(std::size_t servers) : servers_(servers) {}

  // True if a server with the log `voter`, which has not voted in this term,
  // grants its vote to a candidate with the log `candidate`.
  bool votes(const Terms& voter, const Terms& candidate) const;

  // True if a candidate wins with this many votes, including its own.
  bool wins(std::size_t votes) const;

  // Returns each state that a follower passes through while the leader
  // replicates its log. The first state is the unchanged log. REQUIRES:
  // `leader` ends with an entry of the leader's own term.
  std::vector<FollowerState> follower_states(const Terms& leader,
                                             const Terms& follower) const;

  // Returns the commit index of a leader whose own log is durable up to
  // `stored`, and whose followers have acknowledged `match_indexes`.
  Index committed(const Terms& leader,
                  Index stored,
                  const std::vector<Index>& match_indexes) const;

 private:
  const std::size_t servers_;
};

}  // namespace raft
