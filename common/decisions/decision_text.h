// The sentence for each Decision. Most have the form "DECISION: REASON":
//
//   node 2 refuses to vote for node 3 in term 4: it is in term 5 already
//
// A sentence depends on nothing but its Decision. Any thread may call.
#pragma once

#include <string>

#include "common/decisions/decision.h"

namespace raft {

// `self` is the node that has decided. Empty for a LearnsOfTerm.
std::string sentence_of(NodeId self, const Decision& decision);

}  // namespace raft
