// For a story about a lack of progress: what an unfinished change of the
// members is waiting for (§6).
#pragma once

#include <map>
#include <string>

#include "tests/sim/story/node_state.h"

namespace raft {

// Returns a paragraph, or an empty text if no change is unfinished.
std::string stuck_change(const std::map<NodeId, NodeState>& nodes);

}  // namespace raft
