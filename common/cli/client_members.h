// The commands that change the cluster (§6): add-member, remove-member,
// set-members and transfer-leader. Also the command members, which shows their
// effect.
#pragma once

#include "common/cli/client_options.h"
#include "common/client/client.h"

namespace raft {

// True if the command of `options` changes the cluster.
bool changes_cluster(const ClientOptions& options);

// Runs it, and shows on stderr how new members catch up: with a large store
// that takes a while. REQUIRES: changes_cluster(options)
Reply change_cluster(Client& client, const ClientOptions& options);

// Runs the command `members`: returns the leader's list, or else a message that
// says whose list it is. A single address gives its own list, because the user
// has asked for that node; it gets the message only if that node is not ready.
Reply list_members(Client& client, const ClientOptions& options);

}  // namespace raft
