// Checks the clients' observations of locks and long polling against the
// store's guarantees (docs/api.md, "Long polling" and "Leases and locks").
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/deadline.h"

namespace raft {

// One period in which a client held a lock.
struct Ownership {
  std::string lock = {};
  std::string owner = {};  // unique for each period
  std::uint64_t index = 0;  // the fencing token
  TimePoint from = {};  // when the response that granted the lock arrived
  // The owner relies on the lock until then: one ttl after it sent its last
  // successful write, or the moment when it began to release the lock.
  TimePoint until = {};
  // When a response told the owner that it no longer had the lock.
  TimePoint lost = TimePoint::max();
};

// A watcher is a client that long-polls a key. The key's changes are numbered.
// This records a moment when a watcher must have seen a certain change.
struct WatchCheck {
  std::string server = {};  // the server that the watcher polls
  std::uint64_t required_change = 0;
  std::uint64_t seen_change = 0;
};

// Returns one line for each violated guarantee, or "" if all have held.
std::string broken_promises(std::vector<Ownership> ownerships,
                            const std::vector<WatchCheck>& watch_checks);

}  // namespace raft
