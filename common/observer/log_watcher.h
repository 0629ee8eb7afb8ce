// The DecisionRecorder's watcher for a node's log: it finds deleted, appended
// and committed entries, snapshots, and new configurations. Not thread-safe.
#pragma once

#include <optional>

#include "common/decisions/decision.h"
#include "common/observer/observed_node.h"

namespace raft {

class LogWatcher {
 public:
  explicit LogWatcher(bool records_writes) : records_writes_(records_writes) {}

#if RAFT_HAS_MEMBERS
  // The node starts with this configuration.
  void start(const Configuration& configuration, Decisions& decisions);
#endif
  void before(const ObservedNode& node, const NodeInput& input);
  void after(const ObservedNode& node, Decisions& decisions);

 private:
  bool add_snapshot(const ObservedNode& node, Decisions& decisions) const;
  Index add_deletion(const RaftLog& log, Decisions& decisions) const;

  const bool records_writes_;

  // The node before the input.
  Index last_index_ = 0;
  Index commit_index_ = 0;
  // Its first entry that has another term in the arriving AppendEntries.
  std::optional<EntryId> conflict_;
#if RAFT_HAS_SNAPSHOTS
  Index first_index_ = 0;
  Index snapshot_index_ = 0;
  // Only while the input is the leader's snapshot.
  std::optional<decision::InstallsSnapshot> install_;
#endif
#if RAFT_HAS_MEMBERS
  void add_configuration(const Configuration& latest, Decisions& decisions);
  Configuration configuration_;
#endif
};

}  // namespace raft
