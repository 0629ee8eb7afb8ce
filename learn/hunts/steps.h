// The API for hunt 8, in which you shrink a failing test case. A test case is a
// list of steps on a Cluster of three nodes.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it.
#pragma once

#include <vector>

#include "learn/hunts/hunt.h"

namespace raft::hunt {

// One call of a Cluster's function, such as restart(2). `node` is the first
// argument, and `other` the second node, if the function takes one. Any list of
// steps is valid. hunt.h describes the functions; kCall is call(), which
// delivers one node's messages to another, and the responses.
struct Step {
  enum class Kind { kTimeOut, kCall, kCampaign, kReplicate, kRestart };

  Kind kind = Kind::kTimeOut;
  NodeId node = kNoNode;
  NodeId other = kNoNode;
  bool operator==(const Step&) const = default;
};

using Steps = std::vector<Step>;

// Plays the steps on a new cluster. True if Election Safety or Leader
// Completeness (Fig. 3) is violated after one of them.
bool fails(const Steps& steps);

// The learner writes this function. It returns a subsequence of the steps that
// still fails, and from which no single step can be removed. REQUIRES:
// fails(steps).
Steps shrink(Steps steps);

}  // namespace raft::hunt
