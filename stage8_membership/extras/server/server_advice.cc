// The messages that tell operators why a cluster does not serve.
#include <string>

#include "server/server.h"

namespace raft {

std::string founders_warning(const OperationsStatus& status) {
  const std::string waits = "this cluster is new, and waits for its founders";
  if (status.unheard.empty()) return waits + ", which are just responding";
  const std::string name = "node " + std::to_string(status.unheard.front());
  if (!status.its_cluster.empty()) {
    return name + " still runs in the other cluster " + status.its_cluster +
           ", from whose backup this one began. Stop it, and also restore "
           "the backup there";
  }
  std::string others;
  for (const NodeId id : status.unheard) {
    if (id == status.unheard.front()) continue;
    others += " (nor has node " + std::to_string(id) + ")";
  }
  return waits + ": " + name + " has never responded" + others +
         " since these nodes began " +
         (status.is_restored ? "with a backup" : "without data") +
         ", and may have writes that they have lost. Start " + name +
         ". If it then exits, its disk has the only copy of the data: see "
         "\"Lose a majority\" in operating.md. Only if it has no data to save, "
         "remove it: by set-members, with a cluster.json that does not name it";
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
