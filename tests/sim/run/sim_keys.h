// Checks the guarantees of expiring keys (TTLs) and of watches, in the stages
// that have them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/parts/sim_network.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

// Checks these guarantees:
//
//   - a key with a ttl_s stays for so long after its last write was sent;
//   - no time passes for it while nothing is committed;
//   - a watch ends as soon as its server has applied a change of the key.
//
// `now` comes from a clock that is never behind any server's clock.
class SimKeys {
 public:
  // A client sends a write, for the first time or again.
  void note_sent(const std::string& command, Microseconds now);

  // To be called after each run of a server, with all that is committed.
  void check_run(const SimServer& server,
                 const std::vector<Entry>& committed,
                 Microseconds now);

 private:
  struct Key {
    std::optional<std::string> value = {};
    std::vector<Index> changes = {};  // the entries that changed the value
    Microseconds stays_until = 0;
  };

  void apply(const SimServer& server, const Entry& entry, Microseconds now);

  std::map<std::string, Microseconds> sent_;  // each command's first send
  std::size_t applied_ = 0;
  KvStore store_;  // the state after the first applied_ entries
  std::map<std::string, Key> keys_;
  Microseconds next_second_ = 0;  // no kSecond entry may commit earlier
};

}  // namespace raft
