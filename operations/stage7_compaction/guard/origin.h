// An Origin identifies how a cluster's log began. Cluster ids can't tell all
// clusters apart, because the same backup may be restored twice.
#pragma once

#include <cstdint>

namespace raft {

struct Origin {
  std::uint32_t backup = 0;  // checksum of the backup; 0: the log began empty
  std::uint32_t number = 0;  // random, from the first leader; 0: none yet
  bool is_final = false;  // an entry is committed, so `number` is fixed
  bool operator==(const Origin&) const = default;
};

}  // namespace raft
