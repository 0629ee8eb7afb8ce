// What Raft guarantees to its clients (§8): a read sees each write that was
// acknowledged before, and a retry in a session changes nothing.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "learn/playground/report.h"

namespace raft::playground {

class ClientGuarantees {
 public:
  // Call it after each move. Says which guarantee is broken, if one is.
  std::string breach_in(const Action& action,
                        const ClusterView& before,
                        const Report& report);

 private:
  // Times are indexes of moves_.
  struct Move {
    Action action = {};
    Answer answer = {};  // the latest one, if a client has asked
    std::optional<std::size_t> done_at = {};  // when that became kDone
  };

  std::string breach_by_read(std::size_t read) const;
  std::string breach_by_retry(const ClusterView& before,
                              const ClusterView& after) const;
  bool is_surely_applied(std::size_t write) const;
  bool may_follow(std::size_t write, std::size_t earlier) const;

  std::vector<Move> moves_;
};

}  // namespace raft::playground
