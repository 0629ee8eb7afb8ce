// The messages that tell operators why a cluster does not serve.
#include <string>

#include "server/server.h"

namespace raft {

std::string unheard_member_warning(const OperationsStatus& status) {
  const std::string name = "node " + std::to_string(status.unheard_member);
  if (!status.its_cluster.empty()) {
    return name + " still runs in the other cluster " + status.its_cluster +
           ", from whose backup this one began. Stop it, and also restore "
           "the backup there";
  }
  // may_be_outdated: these nodes began with a backup, and not without data.
  return (status.may_be_outdated ? "the data here may be stale: "
                                 : "keys may be missing here: ") +
         name + " has never responded since these nodes began " +
         (status.may_be_outdated ? "with a backup, and may have later writes"
                                 : "without data, and may have all keys") +
         ". Start " + name +
         ". If it then exits, its disk has the only copy of the data: see "
         "\"Lose a majority\" in operating.md" +
         (status.may_be_outdated
              ? ". If the backup is restored for the first time, and " + name +
                    " comes later: delete the line `restore` of the "
                    "other servers, and restart them"
              : ". Only if it never had data, remove it: by set-members, "
                "with a cluster.json that does not name it");
}

std::string stall_warning(const ServerStatus& status) {
  std::string host;  // the host of a member that lags behind
  for (const PeerStatus& peer : status.peers) {
    if (peer.match_index == status.last_log_index) continue;
    for (const NodeAddress& member : status.configuration.all()) {
      if (member.id != peer.id) continue;
      host = member.peer.substr(0, member.peer.rfind(':'));
    }
  }
  // This ping sends a full 1500-byte packet that must not be fragmented.
  return "nothing was committed for 10 s, and writes wait, though the nodes "
         "respond. Are most of their disks stuck? Or does the network between "
         "them lose large packets? Then this also fails" +
         (host.empty() ? ", from one to the other: ping -M do -s 1472 HOST"
                       : ": ping -M do -s 1472 " + host);
}

}  // namespace raft
