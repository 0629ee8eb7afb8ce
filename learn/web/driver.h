// Runs a SimServer, the simulator's server, with a disk that takes no time. The
// interactive clusters (learn/playground/live_cluster.h) and the levels
// (learn/levels) share this loop.
#pragma once

#include <utility>

#include "tests/sim/server/sim_server.h"

namespace raft {

// Runs the server's event loop until it is idle. Calls `on_iteration` with the
// output of each iteration, including the messages that had to wait for the
// disk. If `is_disk_held`, the disk finishes no write of the log.
inline void run_until_idle(SimServer& server,
                           bool is_disk_held,
                           const auto& on_iteration) {
  bool is_idle = false;
  while (server.is_running() && !is_idle) {
    SimServer::Done done = server.iterate();
    is_idle = done.is_idle;
    if (server.is_writing() && !is_disk_held) {
      // A write has three parts: it reaches the disk, the messages that have
      // waited for it leave, and the server learns that it has ended.
      server.store_write();
      for (Letter& letter : server.send_write()) {
        done.messages.push_back(std::move(letter));
      }
      server.end_write();
      is_idle = false;
    }
    while (server.has_snapshot_work()) {
      server.work_on_snapshot(/*is_damaged=*/false);
      is_idle = false;
    }
    on_iteration(std::move(done));
  }
}

}  // namespace raft
