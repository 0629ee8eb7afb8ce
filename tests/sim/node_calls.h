// What a node does, seen from outside: each tick, each message that it gets,
// and each Output. No program knows of it: the linker sends these calls to
// node_calls.cc first (--wrap, see suites.bzl).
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

// If they are there: the tracer of ./practice, and the simulator's judge.
inline NodeWatcher* node_tracer = nullptr;
inline NodeWatcher* node_judge = nullptr;

}  // namespace raft
