// The first entry that a restored cluster needs before it serves clients: its
// leader's clock, which makes fencing tokens rise. extras/store/index_offsets.h
// explains how.
#include <string>

#include "replica/replica.h"

namespace raft {

bool Extras::is_opening() const {
  return node_.awaits_founders() || store_.offsets().is_step_due;
}

// Every founder can read the entry, because an older version gives the log
// another Origin when it restores the same backup.
bool Extras::owes_clock() const {
  return node_.role() == Role::kLeader && clock_term_ != node_.current_term() &&
         !node_.awaits_founders() && store_.offsets().is_step_due;
}

void Extras::propose_clock() {
  if (!owes_clock()) return;
  const Command clock = {.operation = Operation::kClock,
                         .value = std::to_string(wall_clock_us_)};
  if (node_.propose(encode(clock))) clock_term_ = node_.current_term();
}

}  // namespace raft
