// Tells a LogTruth of the calls that a replica makes. As in node_calls.h, the
// linker brings these calls here, so this does not rely on the ObservedNode.
//
// Only one thread of a process may use this.
#pragma once

#include "tests/sim/log_judge/log_truth.h"

namespace raft {

// Until stop_telling_calls(). REQUIRES: the replica lives as long.
void tell_calls_of(const Replica& replica, LogTruth& truth);
void stop_telling_calls();

}  // namespace raft
