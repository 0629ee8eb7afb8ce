// The nodes of a simulated cluster and their logs, as a table for a person.
#pragma once

#include <map>
#include <string>

#include "tests/sim/story/run_record.h"

namespace raft {

// Returns a table with a row for each node, and their configurations. Of long
// logs, it shows the entry `focus` unless that is 0, and the entries at which
// the nodes differ. It fits 80 columns.
std::string log_table(const std::map<NodeId, NodeState>& nodes, Index focus);

}  // namespace raft
