// Where the log of a cluster begins. A plain value.
#pragma once

#include <cstdint>

namespace raft {

// A name can't tell clusters apart: the same backup may be restored twice.
struct Origin {
  std::uint32_t backup = 0;  // checksum of the backup; 0: the log began empty
  std::uint32_t number = 0;  // drawn by the first leader; 0: there was none yet
  bool is_final = false;  // something is committed, so the number never changes
  bool operator==(const Origin&) const = default;
};

}  // namespace raft
