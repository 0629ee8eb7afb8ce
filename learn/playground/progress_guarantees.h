// Checks the playground's reports against Raft's liveness (§2): while a
// majority runs and can communicate, it elects a leader, keeps that leader, and
// answers clients. See guarantees.h.
//
// Liveness has no deadline. So this class checks only a "plain" cluster, for
// which the simulated second after each command is enough: a cluster without
// election timers, slow links, hung disks, wiped disks or changed members.
#pragma once

#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class ProgressGuarantees {
 public:
  // Call this after each command that acts on the cluster, with the parsed
  // command, the cluster's state before it, and its report. Returns a sentence
  // that names a violated guarantee (a "breach"), or "" if there is none.
  std::string breach_in(const Action& action,
                        const ClusterView& before,
                        const Report& report);

 private:
  bool is_plain_ = true;
};

}  // namespace raft::playground
