// Records what a node decides, and why. A server uses it like this:
//
//   replica.set_observer(recorder);
//   replica.run(events, now);
//   decision_log.write(recorder.take_decisions());
//
// One run gives the node many inputs, and a later one may change what an
// earlier decision rested on. So the facts are taken around each single input.
// The work is divided among *watchers*, one for each subject. A watcher notes
// what it needs in before(), and adds the decisions that it finds in after().
//
// Deterministic, like the replica. Not thread-safe.
#pragma once

#include <utility>

#include "common/decisions/decision.h"
#include "common/observer/log_watcher.h"
#include "common/observer/observed_node.h"
#include "common/observer/rejection_watcher.h"
#if RAFT_HAS_ELECTIONS
#include "common/observer/role_watcher.h"
#include "common/observer/vote_watcher.h"
#endif
#if RAFT_HAS_SNAPSHOTS
#include "common/observer/transfer_watcher.h"
#endif

namespace raft {

class DecisionRecorder final : public NodeObserver {
 public:
  // Each write causes an Appends, a Commits and an Applies. These are recorded
  // only if `records_writes`.
  explicit DecisionRecorder(bool records_writes)
      : records_writes_(records_writes), log_watcher_(records_writes) {}

  void on_start(const ObservedNode& node) override;
  void before_input(const ObservedNode& node, const NodeInput& input) override;
  void after_input(const ObservedNode& node) override;
  void on_apply(const Entry& entry, const ApplyResult& result) override;

  // Moves out the decisions since the last call, the oldest first.
  Decisions take_decisions() { return std::exchange(decisions_, {}); }

 private:
  const bool records_writes_;
#if RAFT_HAS_ELECTIONS
  RoleWatcher role_watcher_;
  VoteWatcher vote_watcher_;
#endif
  LogWatcher log_watcher_;
  RejectionWatcher rejection_watcher_;
#if RAFT_HAS_SNAPSHOTS
  TransferWatcher transfer_watcher_;
#endif
  Decisions decisions_;
};

}  // namespace raft
