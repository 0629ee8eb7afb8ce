// The limit of files that this process may have open; each socket is one.
#pragma once

namespace raft {

// Raises the limit as far as the system allows, and returns it.
int lift_limit_of_open_files();

// The limit that this process had before it was raised.
int inherited_limit_of_open_files();

// How many connections a port keeps open.
struct ConnectionLimits {
  int served = 0;
  int refused = 0;  // that get an error response; further ones are just closed
};

// As many as wanted, but together less than a third of the limit. A node has
// two ports, and needs the other descriptors for its disk and its own calls.
ConnectionLimits connection_limits(ConnectionLimits wanted);

}  // namespace raft
