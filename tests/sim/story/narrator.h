// Puts the steps of a story into words. A vote, a win or a deletion gets the
// sentence that a server would log for it, and the narrator adds only recorded
// facts: the message that has caused it, the node's state, and its response.
#pragma once

#include <cstddef>
#include <string>

#include "tests/sim/story/causes.h"

namespace raft {

// Returns a numbered list. It leaves out background to stay within `lines`, but
// causes only if it would be far longer.
std::string narrate(Story story, std::ptrdiff_t lines);

}  // namespace raft
