// Watches a run, to tell its story or to judge its log output. It changes
// nothing in the run.
#pragma once

#include <string>

#include "tests/sim/moments.h"
#include "tests/sim/sim_server.h"

namespace raft {

class SimWitness : public ReplicaWitness {
 public:
  // A fault strikes or ends, or an operator asks for something.
  virtual void hear(const std::string& /*sentence*/) {}

  // The same for a change of the links, which holds until the next one.
  virtual void hear_of_links(const std::string& /*sentence*/) {}

  // The same for what may hit several nodes in a row, which can then share a
  // sentence. In both forms, a % stands for the nodes: "% crashes.", "% crash."
  virtual void hear_of(NodeId /*node*/,
                       const std::string& /*singular*/,
                       const std::string& /*plural*/) {}

  virtual void see(SimMoment /*moment*/, const SimServer& /*server*/) {}

  virtual void see_sent(const Letter& /*letter*/) {}

  // After each step of the server, and before the invariants are checked.
  virtual void look_at(const SimServer& /*server*/) {}
};

}  // namespace raft
