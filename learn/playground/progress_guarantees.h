// What Raft guarantees while a majority runs and can communicate (§2): it
// elects a leader, keeps it, and answers clients.
//
// None of that has a deadline. So this judges only a plain cluster, in which a
// command's second is enough: one without timers, slow links, hung disks, lost
// disks or changed members.
#pragma once

#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class ProgressGuarantees {
 public:
  // Call it after each move. Says which guarantee is broken, if one is.
  std::string breach_in(const Action& action,
                        const ClusterView& before,
                        const Report& report);

 private:
  bool is_plain_ = true;
};

}  // namespace raft::playground
