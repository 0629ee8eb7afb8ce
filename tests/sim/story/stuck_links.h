// The end of a story about a lack of progress: the last request and response on
// each link that is stuck, and what a waiting client was last told.
#pragma once

#include <string>

#include "tests/sim/story/run_record.h"

namespace raft {

// Returns some lines with a heading. Links with equal messages share a line.
std::string stuck_links(const RunRecord& record);

}  // namespace raft
