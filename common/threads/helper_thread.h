// Starts the threads that only help a program, and that it can do without.
//
// The kernel gives a signal to any thread that does not block it. A helper that
// got one would take it from the thread that waits for it in sigwait(), even if
// that thread has begun to wait much later. So a helper blocks all signals.
#pragma once

#include <csignal>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace raft {

// Runs `task` on a new thread. Returns nothing if no thread can start, as at
// the limit of processes.
template <typename Task>
std::optional<std::thread> start_helper_thread(Task task) {
  // A thread inherits its mask, so there is no moment in which it has another.
  sigset_t all;
  sigset_t usual;
  sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, &usual);
  std::optional<std::thread> thread;
  try {
    thread.emplace(std::move(task));
  } catch (const std::system_error&) {
    thread.reset();
  }
  ::pthread_sigmask(SIG_SETMASK, &usual, nullptr);
  return thread;
}

// The same for a thread that nobody joins. False if it can't start.
template <typename Task>
bool start_detached_helper(Task task) {
  std::optional<std::thread> thread = start_helper_thread(std::move(task));
  if (thread) thread->detach();
  return thread.has_value();
}

}  // namespace raft
