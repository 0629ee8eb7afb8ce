// Checks the playground's reports against Raft's guarantees about leaders and
// committed entries (Fig. 3). See guarantees.h.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class LogGuarantees {
 public:
  // Call this after each command that acts on the cluster, with the parsed
  // command and the cluster's state after it. Returns a sentence that names a
  // violated guarantee (a "breach"), or "" if there is none.
  std::string breach_in(const Action& action, const ClusterView& view);

 private:
  // A committed entry, and the first node that was seen to have committed it.
  struct Commit {
    EntryView entry = {};
    NodeId node = kNoNode;
    std::uint64_t term = 0;  // that node's term at the time
  };

  std::string breach_by_commits(const NodeView& node, const ClusterView& view);
  std::string breach_by_leader(const NodeView& leader);

  std::map<std::uint64_t, NodeId> leaders_;  // by term
  std::map<std::uint64_t, Commit> commits_;  // by index
  // From then on, it does not check that a committed entry is on a majority.
  bool have_members_changed_ = false;
};

}  // namespace raft::playground
