// Supports --moved-from, for a cluster whose members have all moved to other
// addresses while no node ran.
//
// The log has the old addresses, and changing it takes a majority. So until
// then, each server looks for the others at the addresses in the new cluster
// file. The first leader puts the new addresses into the log.
//
// Only addresses change here, and never who has a vote. A server with a wrong
// file reaches no majority, unless only a minority of the addresses is wrong.
// Then these enter the log, and an operator has to correct them.
//
// One thread at a time may call.
#pragma once

#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/result.h"

namespace raft {

// Records, for the whole process, that the members in `former_file`, the
// previous file of --cluster, have moved to their addresses in `now`. Fails if
// the file can't be read. A file with another cluster_id changes no address,
// because the cluster has since been restored under a new id.
Result<void> choose_moves(const std::string& former_file, const Cluster& now);

// Whether any member's change of address is still pending.
bool has_moves();

// Returns `nodes`, with each old address replaced by the new one.
std::vector<NodeAddress> after_moves(std::vector<NodeAddress> nodes);

// Call this with the committed `members`. Forgets each move whose old address
// is no longer among them, so that a node may later return to that address.
void end_moves(const std::vector<NodeAddress>& members);

// Exits if one of `stored`, the members in the log, still runs at its old
// address, because the same data could then serve two clusters.
void check_old_addresses(const std::vector<NodeAddress>& stored,
                         const std::string& cluster_id);

}  // namespace raft
