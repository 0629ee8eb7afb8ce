// A Judge that checks Raft's guarantees on a playground cluster, which may run
// a learner's faulty function. Its verdict is "lost" as soon as the reports
// prove that a guarantee is violated. Reports show the cluster only between two
// commands, so the judge may miss a violation. With correct functions, only the
// command "wipe" can cause one.
#pragma once

#include <memory>

#include "learn/playground/judge.h"

namespace raft::playground {

std::unique_ptr<Judge> guarantees();

}  // namespace raft::playground
