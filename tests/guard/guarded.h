// Puts each node of the helpers in tests/paper behind its guard, so a suite
// about the guard drives a cluster as the suites of the core do. Include this
// header before any header of tests/paper.
#pragma once

#define RAFT_GUARDED 1

#include "guard/guarded_node.h"

#define Envelope Letter
#define Output GuardedOutput
#define RaftNode GuardedNode
#define Write GuardedWrite

#include "tests/paper/changing_cluster.h"
#include "tests/paper/compactions.h"
#include "tests/paper/follower.h"
