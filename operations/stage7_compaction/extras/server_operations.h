// A Server's features for operators: it logs or exits when the guard rejects a
// message (an Objection), and tracks other clusters that call this one.
//
// The Server calls these functions on its event loop, unless a comment says
// otherwise.
#pragma once

#include <set>

#include "peers/transport.h"
#include "replica/replica.h"

namespace raft {

class Operations {
 public:
  // The arguments must outlive this. `transport` is not used before start().
  Operations(Replica& replica, Transport& transport)
      : replica_(replica), transport_(transport) {}

  // Reads the ids of this cluster's predecessors from the loaded store. Call it
  // before the event loop starts.
  void start();

  // To be called after each run of the replica, before any of `output` is sent
  // or stored, because the guard may demand that the process ends.
  void after_run(const ReplicaOutput& output);

  // Any thread may call.
  OtherClusters& other_clusters() { return transport_.other_clusters(); }

 private:
  void report(const Objection& objection);

  Replica& replica_;
  Transport& transport_;
  std::set<NodeId> reported_;  // the nodes that report() has warned of
};

}  // namespace raft
