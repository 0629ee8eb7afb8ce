// Replaces std::lock_guard, sleep_for() and thread_local for socket exercises
// in a web page, which has only one thread. book/write/sandbox.cc simulates a
// second thread on it.
#pragma once

#include <chrono>
#include <time.h>

#include "learn/web/one_thread.h"

namespace raft::simulated {
// Is called for a mutex that is held, because the one real thread can't wait.
// On the simulated second thread, this aborts the function that the thread
// runs. On the first thread, it ends the test without a verdict.
[[noreturn]] void wait_for_lock();
}  // namespace raft::simulated

namespace std {

template <typename Mutex>
struct waiting_guard {
  Mutex& held;
  explicit waiting_guard(Mutex& mutex) : held(mutex) {
    if (held.is_held) raft::simulated::wait_for_lock();
    held.is_held = true;
  }
  ~waiting_guard() { held.is_held = false; }
};

namespace this_thread {
inline void sleep_for(chrono::nanoseconds time) {
  const timespec nap = {time / 1s, static_cast<long>((time % 1s).count())};
  if (time > 0s) nanosleep(&nap, nullptr);
}
}  // namespace this_thread

}  // namespace std

#undef lock_guard
#define lock_guard waiting_guard

// The linker defines __start_per_thread if any variable is in this section. So
// sandbox.cc can tell whether the learner uses thread_local.
#define thread_local thread_local __attribute__((section("per_thread")))
