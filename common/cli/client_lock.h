// The client's command `lock`, which runs a command under a distributed lock.
// For example, two machines have the same nightly job, and only one may run it.
//
// The lock is a lease: a key with a TTL. While the command runs, the client
// renews the key. If it can't, it ends the command before the key expires. So
// two commands never run at the same time, unless a whole machine is paused.
// The client itself may be killed, so a second process between it and the
// command does this work.
//
// When a paused machine resumes, its command doesn't know that the lease has
// expired. So the command gets a fencing token: the index of the entry that
// took the lock. The protected resource should refuse a token that is smaller
// than the largest one that it has seen.
#pragma once

#include "common/cli/client_options.h"

namespace raft {

// Runs a command while holding the lock, and then exits in the same way as the
// command, or with the status of Outcome::kUnknown if the lock was lost.
// $RAFT_LOCK_INDEX gives the command a fencing token that is greater than that
// of any earlier holder. Returns an exit status if it gets no lock.
int run_locked(const ClientOptions& options);

}  // namespace raft
