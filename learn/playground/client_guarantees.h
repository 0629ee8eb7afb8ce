// Checks the playground's reports against Raft's guarantees to clients (§8): a
// read sees each write that was acknowledged before it, and a retry in a
// session changes nothing. See guarantees.h.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "learn/playground/report.h"

namespace raft::playground {

class ClientGuarantees {
 public:
  // Call this after each move: a command that acts on the cluster. Returns a
  // sentence that names a violated guarantee, or "" if there is none. `before`
  // is the cluster's state before the move.
  std::string breach_in(const Action& action,
                        const ClusterView& before,
                        const Report& report);

 private:
  // A move and its result. Time is counted in moves: a time is an index of
  // moves_.
  struct Move {
    Action action = {};
    Answer answer = {};  // the latest answer, if the move is a client's request
    std::optional<std::size_t> done_at = {};  // when the request succeeded
  };

  // `read`, `write` and `earlier` are indexes of moves_.
  std::string breach_by_read(std::size_t read) const;
  std::string breach_by_retry(const ClusterView& before,
                              const ClusterView& after) const;
  bool is_surely_applied(std::size_t write) const;
  bool may_follow(std::size_t write, std::size_t earlier) const;

  std::vector<Move> moves_;
};

}  // namespace raft::playground
