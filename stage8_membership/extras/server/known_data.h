// Detects a missing data disk: a service records on the system disk how far its
// node has stored the log.
//
// The data may have a disk of its own, which may not be mounted after a power
// cut. Then the node finds an empty folder, or the old copy from which the disk
// was once filled. A single such node would learn from the others that it lacks
// data. But if the disk is missing from /etc/fstab on all machines, their nodes
// would create a new cluster, which says that no key exists.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/deadline.h"
#include "common/server/server_options.h"
#include "common/threads/worker.h"

namespace raft {

class KnownData {
 public:
  // Tracks the node that `options` name, in a file in systemd's StateDirectory
  // raft-kv-seen: see packaging/raft-kv.service. Without such a directory,
  // nothing is recorded or checked.
  explicit KnownData(const ServerOptions& options);

  // Exits if the node once had more of the log on this machine than `path` has
  // now. `last` is the last log index in `path`, or nothing if it has no log. A
  // node that joins only gets a warning.
  void check(const std::string& path, std::optional<std::uint64_t> last) const;

  // Records that the log up to `stored` is committed and durable. Call it
  // regularly. `worker` saves the index at most once a second, off this thread
  // because the system disk may hang. REQUIRES: `worker` ends before this
  // object.
  void note(std::uint64_t stored, TimePoint now, Worker& worker);

 private:
  const std::string name_;  // "node 1 of cluster c"
  const bool may_begin_anew_;
  std::string file_;  // empty without a StateDirectory
  std::uint64_t saved_ = 0;  // the last index given to the worker
  TimePoint next_save_ = {};
  bool is_failing_ = false;  // the last save has failed, and that is logged
};

}  // namespace raft
