// The nodes of a simulated cluster and their logs, as a table for a person.
#pragma once

#include <string>
#include <vector>

#include "tests/sim/sim_server.h"

namespace raft {

// Of long logs it shows the entries around index `focus`, or the last ones if
// that is 0. It fits 80 columns.
std::string log_table(const std::vector<SimServer>& servers, Index focus);

}  // namespace raft
