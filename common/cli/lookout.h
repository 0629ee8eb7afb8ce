// Lets a command leave a server that falls sick while the command waits for it.
// A healthy server is also silent during a long poll, or while new members
// catch up. So no timeout can tell it from a frozen one, but a health check
// can.
#pragma once

#include <string>
#include <vector>

#include "common/client/client.h"

namespace raft {

// Returns `client`, whose addresses are `servers`. From now on it leaves a
// server that is silent or not ready, if another node of its cluster is ready,
// and has a leader elsewhere. The checks run on the thread of the request.
Client with_lookout(Client client, const std::vector<std::string>& servers);

}  // namespace raft
