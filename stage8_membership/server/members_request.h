// Requests that change the members or the leader of a cluster (§6). Each
// function fails with a message for the client, before anything is changed.
//
// Pure; any thread may call.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/net/http/http.h"
#include "common/node_id.h"
#include "common/result.h"

namespace raft {

// How a client wants to change the members of the cluster (§6).
struct MembersUpdate {
  bool replaces_all = false;  // by `members`; otherwise these are added
  std::vector<NodeAddress> members = {};
  NodeId removed = kNoNode;
  std::optional<std::uint64_t> config_index =
      {};  // that the present members must have
};

// Parses a PUT or POST to /v1/members, or a DELETE of /v1/members/ID.
Result<MembersUpdate> members_update_in(const HttpRequest& request);

// The members after the update. Fails if there would be none, if an address
// would stand there twice, or if too many members would move: nobody has
// reached them at their new addresses.
Result<std::vector<NodeAddress>> updated(std::vector<NodeAddress> members,
                                         const MembersUpdate& update);

// To which node a client wants to transfer the leadership.
Result<NodeId> new_leader_in(const HttpRequest& request);

}  // namespace raft
