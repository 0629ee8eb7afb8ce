// Lets a watcher see each call of a node's tick(), receive() and take_output().
// The node and its callers need no hooks, because the linker sends these calls
// to node_calls.cc first (--wrap, see suites.bzl).
#pragma once

#include "raft/raft_node.h"

namespace raft {

struct NodeCall {
  RaftNode& node;
  const Envelope* received = nullptr;  // by receive()
  const Output* output = nullptr;  // of take_output(), once that has ended
  bool is_tick = false;
};

struct NodeWatcher {
  virtual void before(const NodeCall& call) = 0;
  virtual void after(const NodeCall& call) = 0;
};

// The tracer of ./practice, and the simulator's judge. Each may be null.
inline NodeWatcher* node_tracer = nullptr;
inline NodeWatcher* node_judge = nullptr;

}  // namespace raft
