// An *opening* is an election that would break a guarantee of Figure 3, and
// that the nodes' disks would let happen. Raft's rules leave none. If a changed
// core does leave one, it usually closes again within a millisecond, and faults
// that come by chance hardly ever use it. So an aimed run looks for one at each
// moment, and then brings about that election.
//
// An opening accuses nobody, because a correct variant may count votes in
// another way. Only the election that follows can violate a guarantee.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "common/node_id.h"
#include "tests/sim/server/sim_core.h"
#include "tests/sim/server/sim_members.h"

namespace raft {

// What a node would bring to an election after a restart.
struct Elector {
  NodeId id = kNoNode;
  Ballot ballot = {};
  EntryId last = {};  // the last entry of its stored log
  bool has_all_committed = true;
  MemberSets members = {};  // whose votes it would need
};

struct Opening {
  NodeId candidate = kNoNode;
  std::set<NodeId> voters = {};  // including the candidate
  bool operator==(const Opening&) const = default;
};

// Finds a node that a majority would elect, although it lacks a committed
// entry, or although its next term is `won_term`, which another node has won
// already.
std::optional<Opening> find_opening(const std::vector<Elector>& electors,
                                    Term won_term);

}  // namespace raft
