// Checks Raft's guarantees on a playground cluster, which may run a learner's
// faulty function. This Judge's verdict is "lost", as for a failed mission, as
// soon as the reports prove that a guarantee is violated. Reports show the
// cluster only between two commands, so the judge may miss a violation. With
// correct functions, only the command "wipe", which erases a disk, can cause
// one.
#pragma once

#include <memory>

#include "learn/playground/judge.h"

namespace raft::playground {

std::unique_ptr<Judge> guarantees();

}  // namespace raft::playground
