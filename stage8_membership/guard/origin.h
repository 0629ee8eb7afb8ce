// An Origin identifies how a cluster's log began, so that a node can detect
// another cluster. Cluster ids don't suffice: a backup may be restored twice.
#pragma once

#include <cstdint>

namespace raft {

struct Origin {
  std::uint32_t backup = 0;  // checksum of the restored backup; 0 if none
  std::uint32_t number = 0;  // a random id from the first leader; 0: none yet
  bool is_final = false;  // an entry is committed, so `number` is fixed
  bool operator==(const Origin&) const = default;
};

}  // namespace raft
