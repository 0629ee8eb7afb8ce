// The *probes* of an aimed run: clients that try to catch the cluster in a
// contradiction. A probe puts a new key, once, at one node. As soon as it has a
// response, it gets that key at every node. If a get is the first to tell that
// the put has taken effect, it asks every node again.
//
// Probes only record what they are told, and history_judge.h judges that. No
// partition separates them from a node.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/parts/client_history.h"
#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

class SimProbes {
 public:
  using Send = std::function<void(NodeId, ClientRequest)>;

  // All must outlive this. `send` passes a request on to a server, now.
  SimProbes(SimSchedule& schedule,
            const std::vector<SimServer>& servers,
            ClientHistory& history,
            Send send)
      : schedule_(schedule),
        servers_(servers),
        history_(history),
        send_(std::move(send)) {}

  // Starts a probe at this node.
  void put(NodeId id);

  // A server responds. REQUIRES: the request is a probe's.
  void answer(const ClientAnswer& answer);

  // Enters each probe's key into the history, as if it were read from this
  // server's store between `since` and now. REQUIRES: the server runs, and has
  // applied all that was committed at `since`.
  void read_all(const SimServer& server, Microseconds since);

 private:
  void get_everywhere(const std::string& key);

  SimSchedule& schedule_;
  const std::vector<SimServer>& servers_;
  ClientHistory& history_;
  const Send send_;
  std::vector<std::string> keys_;
  std::set<std::string> seen_;  // the keys whose puts are known to be done
};

}  // namespace raft
