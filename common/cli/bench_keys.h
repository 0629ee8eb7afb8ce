// The keys of one run of `client bench`. They have a random prefix, so they are
// neither a user's keys nor those of another run.
//
// Several threads may call name_for(), but none while delete_written() runs.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/cli/bench.h"
#include "common/result.h"

namespace raft {

class BenchKeys {
 public:
  // The keys have the numbers [0, count).
  explicit BenchKeys(std::uint64_t count);

  // Returns the key with this number, and remembers it if it is for a put.
  std::string name_for(BenchRequest::Kind kind, std::uint64_t number);

  // Deletes the keys that were put, over new connections. After a failure, as
  // during an election, it tries again. Fails when it has made no progress for
  // the timeout of `options`. run_bench() explains `find_servers`.
  Result<void> delete_written(const BenchOptions& options,
                              const BenchConnect& connect,
                              const std::function<void()>& find_servers) const;

  const std::string& prefix() const { return prefix_; }

 private:
  std::string name_of(std::uint64_t number) const;

  const std::string prefix_;
  std::vector<std::atomic<bool>> is_written_;  // by number
};

}  // namespace raft
