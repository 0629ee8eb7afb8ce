// Builds the Raft RPCs that give a node a preset log, such as a log of the
// paper's Fig. 7, for a scene (see README.md). It does no I/O.
#pragma once

#include <vector>

#include "common/cluster/cluster.h"
#include "common/json.h"
#include "common/result.h"
#include "learn/console/node_request.h"

namespace raft {

// `history` is like {"terms":[1,1,2],"leader":1,"commit":1,"vote":5,"term":7}:
// the terms of the entries and their sender, and optionally the commit index,
// and the candidate and term of a vote.
//
// Returns an AppendEntries request with these entries. If `history` has a vote,
// a RequestVote request follows, whose later term makes the node forget its
// leader. `is_transfer` marks that request as a leadership transfer, for the
// stages in which a node that has just heard from a leader ignores every other
// RequestVote.
Result<std::vector<NodeRequest>> preset_log_requests(const NodeAddress& node,
                                                     const JsonObject& history,
                                                     bool is_transfer);

}  // namespace raft
