#include "tests/sim/run/node_calls.h"

namespace raft {
namespace {

void tell(void (NodeWatcher::*when)(const NodeCall&), const NodeCall& call) {
  for (NodeWatcher* watcher : {node_tracer, node_judge}) {
    if (watcher != nullptr) (watcher->*when)(call);
  }
}

}  // namespace

// A member function is called as a free one whose first argument is `this`.
#define WRAPPED(result, name, symbol, ...)                                \
  result real_##name(__VA_ARGS__) asm("__real__ZN4raft8RaftNode" symbol); \
  result wrap_##name(__VA_ARGS__) asm("__wrap__ZN4raft8RaftNode" symbol); \
  result wrap_##name(__VA_ARGS__)

WRAPPED(void, tick, "4tickEv", RaftNode* node) {
  const NodeCall call{.node = *node, .is_tick = true};
  tell(&NodeWatcher::before, call);
  real_tick(node);
  tell(&NodeWatcher::after, call);
}

WRAPPED(
    void, get, "7receiveERKNS_8EnvelopeE", RaftNode* node, const Envelope& it) {
  const NodeCall call{.node = *node, .received = &it};
  tell(&NodeWatcher::before, call);
  real_get(node, it);
  tell(&NodeWatcher::after, call);
}

WRAPPED(Output, take_output, "11take_outputEv", RaftNode* node) {
  tell(&NodeWatcher::before, {.node = *node});
  Output output = real_take_output(node);
  tell(&NodeWatcher::after, {.node = *node, .output = &output});
  return output;
}

}  // namespace raft
