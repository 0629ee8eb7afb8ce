// Converts a simulated server's state to the plain values of report.h, which
// the playground shows as a table.
#pragma once

#include <set>
#include <string>

#include "learn/playground/report.h"
#include "tests/sim/server/sim_server.h"

namespace raft::playground {

// Returns a running node's role, as in NodeView.
std::string role_of(const RaftNode& node);

// Returns the entry's index, term and content. Leaves is_stored and
// is_committed false, because they depend on the node.
EntryView view_of(const Entry& entry);

// Returns the server's state. A store can't list its keys, so `keys` must have
// all that were ever written. A server that is not running gets the role
// "down".
NodeView view_of(const SimServer& server, const std::set<std::string>& keys);

}  // namespace raft::playground
