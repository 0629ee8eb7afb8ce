// Shrinking one run often ends at a story that is still long, while another
// seed has a short one. So this shrinks several runs, and chooses.
#pragma once

#include "tests/sim/story/sim_search.h"

namespace raft {

// True if the run begins with logs that the simulator has invented, and to
// which perhaps no real elections lead. Always false under a fixed leader.
bool has_invented_logs(const Failure& failure);

// The simplest of `first`, the failure that `search` has found, and those of
// later seeds, each shrunk. A wrong result beats a lack of progress, that beats
// a failed assertion, and then a run from empty logs wins, or else the shorter
// counterexample. Soon after the deadline, it returns the best so far.
Failure simplest_failure(SimSearch search,
                         const Failure& first,
                         Deadline deadline);

}  // namespace raft
