// The clients of a chaos run (chaos.h) that test locks and long polling.
// *Owners* compete for locks. One writer keeps changing a key, and a *watcher*
// at each server waits for its changes. Each client has a thread of its own
// until stop(). lock_promises.h checks what they have seen.
//
// Call the functions from one thread.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "tests/chaos/lock_promises.h"

namespace raft {

class ChaosLocks {
 public:
  // Starts the clients.
  ChaosLocks(std::vector<std::string> servers, std::uint64_t seed);

  ~ChaosLocks() { stop(); }

  // Pauses the writer until all watchers have seen its latest change, or for at
  // most ten seconds, and records what each has seen. REQUIRES: all servers run
  // and reach each other.
  void await_watchers();

  // Stops the clients. May be called again.
  void stop();

  // broken_promises() returns one line for each violated guarantee, and
  // summary() describes the run. REQUIRES: stop() was called.
  std::string broken_promises() const;
  std::string summary() const;

 private:
  void own_locks(std::uint64_t number);
  void make_changes();
  void watch(std::size_t number);
  bool pause(std::uint64_t ms);  // sleeps; false once the run is ending

  const std::vector<std::string> servers_;
  const std::uint64_t seed_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::atomic<bool> is_ending_ = false;
  bool is_writer_paused_ = false;  // the writer may begin no change
  bool is_changing_ = false;
  // The number of the latest acknowledged change.
  std::uint64_t latest_change_ = 0;
  std::vector<std::uint64_t> seen_;  // the latest change, for each watcher
  std::uint64_t watch_responses_ = 0;
  std::int64_t slowest_ms_ = 0;  // the longest wait in await_watchers()
  std::vector<Ownership> ownerships_;
  std::vector<WatchCheck> watch_checks_;
  std::vector<std::thread> threads_;
};

}  // namespace raft
