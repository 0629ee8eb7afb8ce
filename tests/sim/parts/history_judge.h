// Judges the history of a simulated run, with the linearizability checker of
// tests/chaos.
//
// That checker and a stage's store both define raft::Operation. So no source
// can include both, and history_judge.cc is a library of its own.
#pragma once

#include <cstdint>

#include "tests/sim/parts/client_history.h"

namespace raft {

struct HistoryVerdict {
  enum class Kind {
    kLinearizable,
    kNotLinearizable,
    kUndecided,  // the checker has given up, so nothing is known
  };

  Kind kind = Kind::kLinearizable;
  // If it is not linearizable: the operations that contradict each other. The
  // last one is a get that has found an impossible value, and the first ones
  // are the puts of that value. If the value is outdated, the operation that
  // had settled a newer one stands in between.
  ClientHistory evidence = {};
};

// `configurations_max` bounds the checker's work for each key.
HistoryVerdict judge_history(const ClientHistory& history,
                             std::uint64_t configurations_max = 100'000);

// Says in one sentence why the evidence is a contradiction.
// REQUIRES: it is that of a verdict "not linearizable".
std::string contradiction_in(const ClientHistory& evidence);

// Says what the operation has put or found: `k2 = "b"`, or `k2 absent`.
std::string key_and_value_of(const ClientOperation& operation);

}  // namespace raft
