// What clients have seen of locks and of changes that they waited for, and
// which promises of the store that breaks (docs/api.md, "Long polling" and
// "Leases and locks").
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/deadline.h"

namespace raft {

// Somebody had a lock.
struct Ownership {
  std::string lock = {};
  std::string owner = {};  // a new name each time
  std::uint64_t index = 0;  // of the answer that gave the lock
  TimePoint from = {};  // when that answer came
  // A ttl after the last successful write was sent, or when the owner began to
  // give the lock back.
  TimePoint until = {};
  // When an answer said that it was not the owner's any more.
  TimePoint lost = TimePoint::max();
};

// What a client that waits for changes knew when it had to know `change`. They
// are numbered.
struct Knowledge {
  std::string server = {};  // where it waits
  std::uint64_t change = 0;
  std::uint64_t known = 0;
};

// A line for each thing that must not be.
std::string broken_promises(std::vector<Ownership> ownerships,
                            const std::vector<Knowledge>& knowledge);

}  // namespace raft
