#include "common/observer/decision_recorder.h"

#include "store/kv_store.h"

namespace raft {
namespace {

using decision::Applies;

Applies::Outcome outcome_of([[maybe_unused]] const Entry& entry,
                            const ApplyResult& result) {
#if RAFT_HAS_ELECTIONS
  if (entry.type == EntryType::kNoOp) return Applies::kNoOp;
#endif
#if RAFT_HAS_MEMBERS
  if (entry.type == EntryType::kConfiguration) return Applies::kConfiguration;
#endif
#if RAFT_HAS_SESSIONS
  if (result.status == ApplyStatus::kStaleSerial) return Applies::kStaleSerial;
  if (result.status == ApplyStatus::kSessionExpired) {
    return Applies::kSessionExpired;
  }
  if (result.index != entry.index) return Applies::kRetry;
#endif
  if (result.status == ApplyStatus::kNotFound) return Applies::kNotFound;
  if (result.status == ApplyStatus::kConflict) return Applies::kConflict;
  return Applies::kDone;
}

}  // namespace

void DecisionRecorder::on_start(const ObservedNode& node) {
  decision::Starts start{.last_index = node.log().last_index(),
                         .term = RAFT_HAS_ELECTIONS ? node.current_term() : 0};
#if RAFT_HAS_SNAPSHOTS
  start.snapshot_index = node.snapshot_index();
#endif
  decisions_.push_back(start);
#if RAFT_HAS_MEMBERS
  log_watcher_.start(node.log().configuration(), decisions_);
#endif
}

void DecisionRecorder::before_input(const ObservedNode& node,
                                    const NodeInput& input) {
#if RAFT_HAS_ELECTIONS
  role_watcher_.before(node, input);
  vote_watcher_.before(node, input);
#endif
  log_watcher_.before(node, input);
  rejection_watcher_.before(node, input);
}

// The order is that in which the core decides: a leader steps down before it
// votes, for example.
void DecisionRecorder::after_input(const ObservedNode& node) {
#if RAFT_HAS_ELECTIONS
  role_watcher_.after(node, decisions_);
  vote_watcher_.after(node, decisions_);
#endif
  log_watcher_.after(node, decisions_);
  rejection_watcher_.after(node, decisions_);
#if RAFT_HAS_SNAPSHOTS
  transfer_watcher_.after(node, decisions_);
#endif
}

void DecisionRecorder::on_apply(const Entry& entry, const ApplyResult& result) {
  if (!records_writes_) return;
  Applies apply{.index = entry.index,
                .command = entry.command,
                .outcome = outcome_of(entry, result)};
#if RAFT_HAS_SESSIONS
  apply.original = result.index;
#endif
  decisions_.push_back(std::move(apply));
}

}  // namespace raft
