// Finds this thread's running child processes: those that it has started and,
// if the process is a subreaper, the orphans that it has adopted.
#pragma once

#include <functional>
#include <string>
#include <sys/types.h>

namespace raft {

// Calls `visit` with the pid of each running child, usually the oldest first.
//
// `proc` is the mount point of procfs. In a chroot it may be missing, and in a
// container it may be the host's, where the same pids belong to other
// processes. Then this probes every pid that a child can have. That takes
// milliseconds, or seconds if the machine has started millions of processes
// meanwhile.
void visit_running_children(const std::function<void(pid_t)>& visit,
                            const std::string& proc = "/proc");

}  // namespace raft
