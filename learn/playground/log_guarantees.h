// What Raft guarantees about leaders and committed entries (Fig. 3).
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class LogGuarantees {
 public:
  // Call it after each move. Says which guarantee is broken, if one is.
  std::string breach_in(const Action& action, const ClusterView& view);

 private:
  // The first node that was seen to have committed an entry.
  struct Commit {
    EntryView entry = {};
    NodeId node = kNoNode;
    std::uint64_t term = 0;  // of that node, then
  };

  std::string breach_by_commits(const NodeView& node, const ClusterView& view);
  std::string breach_by_leader(const NodeView& leader);

  std::map<std::uint64_t, NodeId> leaders_;  // by term
  std::map<std::uint64_t, Commit> commits_;  // by index
  bool have_members_changed_ = false;
};

}  // namespace raft::playground
