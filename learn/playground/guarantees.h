// The judge of a cluster that may have a wrong function in it. The play is lost
// from the moment at which the reports prove that a guarantee is broken. They
// show the cluster only between two commands, so the judge may miss a breach.
// With right functions, only "wipe" can cause one.
#pragma once

#include <memory>

#include "learn/playground/judge.h"

namespace raft::playground {

std::unique_ptr<Judge> guarantees();

}  // namespace raft::playground
