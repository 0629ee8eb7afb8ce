// What a Server does with ReplicaOutput::answers, in each stage.
#pragma once

#if RAFT_HAS_LOG  // else no stage compiles this
#include "replica/replica.h"

namespace raft {

inline void answer_clients(ReplicaOutput& output) {
#if RAFT_HAS_ELECTIONS
  for (auto& answer : output.answers) answer();
#elif RAFT_HAS_HTTP
  for (auto& [done, result] : output.answers) done(result);
#else
  for (auto& [promise, result] : output.answers) promise.set_value(result);
#endif
}

}  // namespace raft
#endif
