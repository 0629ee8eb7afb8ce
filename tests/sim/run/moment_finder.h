// Finds the moments of moments.h in a run. The core reports nothing, so this
// compares each server with what it was after its last step.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "tests/sim/run/moments.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

class MomentFinder {
 public:
  // `servers` and `committed`, the cluster's committed entries, must outlive
  // this.
  MomentFinder(const std::vector<SimServer>& servers,
               const std::vector<Entry>& committed)
      : servers_(servers), committed_(committed) {}

  // The moments that the server has gone through since the last call for it.
  // None while it is down.
  std::vector<SimMoment> after_step(const SimServer& server);

  // Returns the moment, if any, that `server` goes through by sending `letter`.
  std::optional<SimMoment> of_sending(const SimServer& server,
                                      const Letter& letter);

 private:
  struct State {
    std::uint64_t crashes = 0;
    Term stands_in = 0;  // its term as a candidate, or 0 if it is none
    Term leads_in = 0;  // its term as a leader, or 0 if it is none
    Index last_index = 0;
    Index commit_index = 0;
    Index stored = 0;  // the last entry on its disk
    std::uint64_t overwrites = 0;
    std::uint64_t installs = 0;
    Index configuration = 0;  // the last entry that names the members
    bool is_transferring = false;
  };

  static State state_of(const SimServer& server);
  bool has_rival(const SimServer& leader) const;

  const std::vector<SimServer>& servers_;
  const std::vector<Entry>& committed_;
  std::map<NodeId, State> states_;
  std::map<NodeId, std::uint64_t> read_rounds_;  // each node's last sent round
};

}  // namespace raft
