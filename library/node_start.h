// What the library adds to the start of a RaftNode. The course's server does
// not need it, because it draws a seed itself, and checks its cluster file.
//
// Any thread may call.
#pragma once

#include <cstdint>
#include <random>

#include "../stage8_membership/raft/raft_state.h"

namespace raft {

// Returns the seed of `options`, or a random one in place of the default, 0.
//
// The ids of a follower's read requests come from the seed. With the seed of
// its last start, a node would take a delayed response for that of a new read,
// and serve a stale value. The default is resolved here, and not in
// RaftOptions, because a program may use the same options for each start.
inline std::uint64_t seed_at_start(const RaftOptions& options) {
  if (options.seed != 0) return options.seed;
  std::random_device device;
  return std::uniform_int_distribution<std::uint64_t>()(device);
}

// False if an id of `configuration` is 0 or repeated, so that a minority could
// commit, or if it has new members but no old ones.
inline bool has_valid_members(const Configuration& configuration) {
  return has_valid_ids(configuration.members) &&
         has_valid_ids(configuration.new_members) &&
         !(configuration.is_joint() && configuration.members.empty());
}

// The same for the latest configuration of `log`, which must also not claim the
// index of an entry that is still to come.
inline bool has_valid_members(const RaftLog& log) {
  return has_valid_members(log.configuration()) &&
         log.configuration().index <= log.last_index();
}

}  // namespace raft
