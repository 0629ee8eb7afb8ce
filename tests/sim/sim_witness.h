// Who watches a run in order to tell its story. It changes nothing in the run.
#pragma once

#include <string>

#include "tests/sim/moments.h"
#include "tests/sim/sim_server.h"

namespace raft {

class SimWitness {
 public:
  virtual ~SimWitness() = default;

  // A fault strikes or ends, or an operator asks for something.
  virtual void hear(const std::string& sentence) = 0;

  virtual void see(SimMoment moment, const SimServer& server) = 0;

  // After each step of the server, and before the invariants are checked.
  virtual void look_at(const SimServer& server) = 0;
};

}  // namespace raft
