// A service remembers on the system's disk how far its node has stored the log.
//
// The data has a disk of its own, which nobody may have mounted after a power
// cut. Then the node finds an empty folder, or the copy from which the disk was
// once filled. A single such node would hear from the others what it lacks. But
// if the disk is missing from /etc/fstab on all machines, their nodes found a
// new cluster, which says that no key exists.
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
  // Of the node that `options` name. The file is in the StateDirectory
  // raft-kv-seen, see packaging/raft-kv.service; without one, nothing is known.
  explicit KnownData(const ServerOptions& options);

  // Ends the process if the node had more on this machine than `path` has now:
  // all up to the entry `last`, or nothing.
  void check(const std::string& path, std::optional<std::uint64_t> last) const;

  // To be called again and again: all up to the entry `stored` is committed,
  // and on the disk. `worker` saves that now and then, for the system's disk
  // may stand still. REQUIRES: `worker` ends before this does.
  void note(std::uint64_t stored, TimePoint now, Worker& worker);

 private:
  const std::string name_;  // of the node
  const bool may_begin_anew_;
  std::string file_;  // empty if there is none
  std::uint64_t saved_ = 0;  // since the start
  TimePoint next_save_ = {};
  bool is_failing_ = false;  // the worker's last save; it has logged why
};

}  // namespace raft
