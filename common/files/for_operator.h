// Marks the end of an error message that only fits the course's server: what
// has become of the node, and what its operator should do. Pure.
//
//   fatal(path + " is in use" + for_operator("; give another --data-dir"));
//
// Programs that use the library have other options, and handle errors
// themselves. So library/amalgamate.py replaces each call by "".
#pragma once

#include <string>

namespace raft {

inline std::string for_operator(std::string text) {
  return text;
}

}  // namespace raft
