// A failing run as a page for a person: what has failed, the events that led to
// it, the nodes' logs, and the command that replays it.
#pragma once

#include <string>

#include "tests/sim/run/sim_seeds.h"

namespace raft {

// Replays the run, in a child process. REQUIRES: this process has one thread.
std::string counterexample(const Failure& failure);

}  // namespace raft
