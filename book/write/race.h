// Replaces the helpers of tests/parts/kv_store_race_test.cc in a web page,
// which has one thread. The second "thread" is a call that interrupts the first
// at a branch of the learner's function: see suite.h.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "book/write/suite.h"
#include "store/kv_store.h"
#include "tests/support/equal.h"

namespace raft::kv_store_race_test {

// Does a compare-and-swap. Returns whether the key still had the old value.
inline bool write(KvStore& store, char letter) {
  const Command command = {.operation = Operation::kCas,
                           .key = "k",
                           .value = std::string(100, letter),
                           .expected = "old"};
  return store.apply(command).status == ApplyStatus::kDone;
}

// Calls `first`, and interrupts it with `second` at its branch number `moment`.
// If `second` would wait for a lock there, it runs after `first` instead.
// Returns false, without calling `second`, if `first` has fewer branches.
inline bool meet(int moment,
                 const std::function<void()>& first,
                 const std::function<void()>& second) {
  bool has_met = false;
  bool waits = false;
  interruption = [&] {
    has_met = true;
    // Locking a mutex that is held fails a CHECK: see learn/web/one_thread.h.
    waits = !death_message(second).empty();
    if (!waits) second();
  };
  branches_until_interruption = moment;
  first();
  branches_until_interruption = 0;
  if (waits) second();
  return has_met;
}

}  // namespace raft::kv_store_race_test
