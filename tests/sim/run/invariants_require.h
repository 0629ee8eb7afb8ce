// What the parts of the invariants have in common: how they fail, and what a
// server holds.
#pragma once

#include <string>
#include <vector>

#include "tests/sim/run/invariants.h"

namespace raft {

// Checks a rule. A guarantee fails by violate().
inline void require(bool holds,
                    const char* property,
                    const SimServer& server,
                    const char* what,
                    Index index) {
  if (holds) return;
  throw Violation{.property = property,
                  .detail = "server " + std::to_string(server.id()) + ": " +
                            what + " " + std::to_string(index)};
}

inline bool leads(const SimServer& server) {
  return server.is_running() && server.node().role() == Role::kLeader;
}

inline bool has_stored(const SimServer& server, const Entry& entry) {
  const std::vector<Entry>& stored = server.durable().entries;
  return entry.index <= stored.size() && stored[entry.index - 1] == entry;
}

}  // namespace raft
