// What the simulator wants of a core whose members change (§6), in one shape
// for all stages: in the others, all servers are members for ever.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "replica/replica.h"
#include "tests/sim/server/sim_request.h"

namespace raft {

// A configuration, without the addresses.
struct MemberSets {
  std::set<NodeId> members = {};
  std::set<NodeId> new_members = {};  // C_new, if this is C_old,new
  bool operator==(const MemberSets&) const = default;

  bool is_joint() const { return !new_members.empty(); }
  bool contains(NodeId id) const {
    return members.contains(id) || new_members.contains(id);
  }
};

#if RAFT_HAS_MEMBERS
MemberSets sets_of(const Configuration& configuration);
#endif

// The configuration in an entry; nothing if it is another entry.
std::optional<MemberSets> members_in(const Entry& entry);

// The latest one of the node's log. Nothing where members never change.
std::optional<MemberSets> latest_members(const RaftNode& node);

// Servers that get entries from this leader, and have no vote.
std::set<NodeId> non_voting_of(const RaftNode& leader);

// Whether the leader is about to change nothing more: neither members nor the
// leader.
bool is_settled(const RaftNode& leader);

// Adds what an operator asks for. `done` gets what is wrong with the answer, or
// an empty text. REQUIRES: RAFT_HAS_MEMBERS, and the replica outlives that.
void add_request(std::vector<Event>& events,
                 const OperatorRequest& request,
                 const RaftNode& node,
                 std::function<void(std::string)> done);

}  // namespace raft
