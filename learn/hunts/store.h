// All that the tests of hunt A need: the KvStore of stage0_kv/store/kv_store.h,
// and put(), remove() and cas(), which make its commands. It is thread-safe.
//
// For maintainers: learners' files include this one. So add only members of its
// class; any other new name could clash with a learner's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "learn/hunts/assertion.h"
#include "store/kv_store.h"
#include "tests/parts/kv_commands.h"

namespace raft::hunt {

// Passes each call on to the real store, and notes it for the verdict.
class KvStore {
 public:
  KvStore();

  ApplyResult apply(const Command& command);
  std::optional<std::string> get(const std::string& key) const;
  std::size_t size() const;

 private:
  raft::KvStore store_;
  std::uint64_t moment_ = 0;  // see trial.h
};

}  // namespace raft::hunt
