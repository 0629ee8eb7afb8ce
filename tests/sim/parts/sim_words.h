// How the simulator's sentences name things.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "common/node_id.h"

namespace raft {

// "node 2"
inline std::string node_name(NodeId id) {
  return "node " + std::to_string(id);
}

// "node 2", "nodes 1, 2 and 3", or "no node"
inline std::string node_names(const std::set<NodeId>& ids) {
  if (ids.empty()) return "no node";
  std::string text = ids.size() == 1 ? "node " : "nodes ";
  for (const NodeId id : ids) {
    if (id != *ids.begin()) text += id == *ids.rbegin() ? " and " : ", ";
    text += std::to_string(id);
  }
  return text;
}

// "entry 7"
inline std::string entry_name(std::uint64_t index) {
  return "entry " + std::to_string(index);
}

// "term 3"
inline std::string term_name(std::uint64_t term) {
  return "term " + std::to_string(term);
}

// Shortens the padding of clients' values: "3:xxxxxxxxx" becomes "3:x*9".
inline std::string without_padding(std::string text) {
  const std::string padding(8, 'x');
  for (auto at = text.find(padding); at != std::string::npos;
       at = text.find(padding)) {
    const auto length =
        std::min(text.find_first_not_of('x', at), text.size()) - at;
    text.replace(at, length, "x*" + std::to_string(length));
  }
  return text;
}

// "1.250 s"
inline std::string seconds_in(std::uint64_t microseconds) {
  const std::uint64_t ms = microseconds / 1000;
  return std::to_string(ms / 1000) + "." +
         std::to_string(1000 + ms % 1000).substr(1) + " s";
}

}  // namespace raft
