// Replaces the helpers of tests/parts/kv_store_race_test.cc in a web page,
// which has one thread. The second "thread" is a call that interrupts the first
// at a branch of the learner's function: see suite.h.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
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
//
// Finding out that `second` waits takes a copy of all memory, and it would only
// wait again at each branch up to the next unlock. So those branches get no
// number. For that, `moment` must count up from 1, from call to call.
inline bool meet(int moment,
                 const std::function<void()>& first,
                 const std::function<void()>& second) {
  static int skipped_branches = 0;
  if (moment == 1) skipped_branches = 0;

  bool has_met = false;
  bool waits = false;
  unsigned unlocks_at_meeting = 0;
  const auto try_second = [&] {
    has_met = true;
    unlocks_at_meeting = std::mutex::unlocks;
    // Locking a mutex that is held fails a CHECK: see learn/web/one_thread.h.
    waits = !death_message(second).empty();
    if (!waits) second();
  };
  const auto still_waits = [&] {
    return waits && std::mutex::unlocks == unlocks_at_meeting;
  };
  interruption = [&] {
    if (!has_met) {
      try_second();
    } else if (still_waits()) {
      ++skipped_branches;
    }
    if (still_waits()) branches_until_interruption = 1;
  };
  branches_until_interruption = moment + skipped_branches;
  first();
  branches_until_interruption = 0;
  if (waits) second();
  return has_met;
}

}  // namespace raft::kv_store_race_test
