// Watches a run, to tell its story or to judge its log output. It changes
// nothing in the run.
#pragma once

#include <string>

#include "tests/sim/run/transit.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

class SimWitness : public ReplicaWitness {
 public:
  // The server is about to recover from its disk, which may fail.
  virtual void before_start(const SimServer&) {}
  virtual void on_crash(const SimServer&) {}

  // A pause, or a fault of the server's clock, as in "is paused until 1.250 s".
  virtual void on_time_fault(const SimServer&, const std::string& /*what*/) {}

  // A message enters the network, and a copy of it reaches a running server.
  virtual void on_send(const SimServer&, const Transit&) {}
  virtual void on_deliver(const Transit&) {}

  // A client's request reaches a running server, and that server responds.
  virtual void on_request(const SimServer&, const ClientRequest&) {}
  virtual void on_response(const ClientAnswer&) {}
};

}  // namespace raft
