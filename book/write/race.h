// Replaces the helpers of tests/parts/kv_store_race_test.cc in a web page,
// which has one thread. The second "thread" is a call that interrupts the first
// at a branch of the learner's function: see suite.h.
#pragma once

#include <atomic>
#include <cstdlib>
#include <functional>
#include <mutex>
#include <new>
#include <string>

#include "book/write/suite.h"
#include "store/kv_store.h"
#include "tests/support/equal.h"

namespace raft::kv_store_race_test {

inline unsigned allocations = 0;

// Counts the points at which the test in a terminal pauses a thread.
inline unsigned allocations_and_unlocks() {
  return allocations + std::mutex::unlocks;
}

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
//
// Finding out that `second` waits takes a copy of all memory. So it is tried
// again only after the next allocation or unlock, and the branches until then
// get no number. For that, `moment` must count up from 1, from call to call.
inline bool meet(int moment,
                 const std::function<void()>& first,
                 const std::function<void()>& second) {
  static int skipped_branches = 0;
  if (moment == 1) skipped_branches = 0;

  bool has_met = false;
  bool waits = false;
  unsigned count_at_meeting = 0;
  const auto try_second = [&] {
    has_met = true;
    // Locking a mutex that is held fails a CHECK: see learn/web/one_thread.h.
    waits = !death_message(second).empty();
    if (!waits) second();
    count_at_meeting = allocations_and_unlocks();
  };
  const auto is_skipping = [&] {
    return waits && allocations_and_unlocks() == count_at_meeting;
  };
  interruption = [&] {
    if (!has_met) {
      try_second();
    } else if (is_skipping()) {
      ++skipped_branches;
    }
    if (is_skipping()) branches_until_interruption = 1;
  };
  branches_until_interruption = moment + skipped_branches;
  first();
  branches_until_interruption = 0;
  if (waits) second();
  return has_met;
}

}  // namespace raft::kv_store_race_test

void* operator new(std::size_t size) {
  ++raft::kv_store_race_test::allocations;
  void* memory = std::malloc(size);
  if (memory == nullptr) std::get_new_handler()();  // suite.h fails the test.
  return memory;
}
