// The API for the tests that you write in hunt A: the KvStore of
// stage0_kv/store/kv_store.h, and the functions put(), remove() and cas(),
// which make its commands. The store is thread-safe.
//
// For maintainers: learners' files include this header, so never rename or
// remove anything in it. Add only members of classes, because any other new
// name could clash with a learner's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "learn/hunts/assertion.h"
#include "store/kv_store.h"
#include "tests/parts/kv_commands.h"

namespace raft::hunt {

// Passes each call on to the real store, and records it, so that a failing test
// can show its last calls.
class KvStore {
 public:
  KvStore();

  ApplyResult apply(const Command& command);
  std::optional<std::string> get(const std::string& key) const;
  std::size_t size() const;

 private:
  raft::KvStore store_;
  // To see whether a test can fail at all, it is also run with made-up results.
  // This number seeds them. It changes only in apply(), so that a repeated
  // query gets the same result.
  std::uint64_t moment_ = 0;
};

}  // namespace raft::hunt
