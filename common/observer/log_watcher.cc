#include "common/observer/log_watcher.h"

namespace raft {
namespace {

std::optional<EntryId> first_conflict(const RaftLog& log,
                                      const AppendEntries& args) {
  for (const Entry& entry : args.entries) {
    if (entry.index > log.last_index()) break;
    if (entry.index < log.first_index()) continue;
    const Term own_term = log.term_at(entry.index);
    if (own_term != entry.term) return EntryId{entry.index, own_term};
  }
  return std::nullopt;
}

}  // namespace

void LogWatcher::before(const ObservedNode& node, const NodeInput& input) {
  const RaftLog& log = node.log();
  last_index_ = log.last_index();
  commit_index_ = node.commit_index();
  const auto* args = input.message<AppendEntries>();
  conflict_ = args ? first_conflict(log, *args) : std::nullopt;
#if RAFT_HAS_SNAPSHOTS
  first_index_ = log.first_index();
  snapshot_index_ = node.snapshot_index();
  install_.reset();
  if (const EntryId last = input.leaders_snapshot; last.index != 0) {
    install_ = {.index = last.index,
                .last_before = last_index_,
                .had_entry = log.matches(last.index, last.term)};
  }
#endif
}

void LogWatcher::after(const ObservedNode& node, Decisions& decisions) {
  const RaftLog& log = node.log();
  const bool has_new_snapshot = add_snapshot(node, decisions);
  if (!has_new_snapshot) {
    const Index last_kept = add_deletion(log, decisions);
    if (records_writes_ && log.last_index() > last_kept) {
      decisions.push_back(
          decision::Appends{.first = last_kept + 1, .last = log.last_index()});
    }
  }
#if RAFT_HAS_MEMBERS
  // To compare whole configurations after each input would slow each request.
  const Configuration& latest = log.configuration();
  const bool may_differ =
      latest.index != configuration_.index || conflict_ || has_new_snapshot;
  if (may_differ && latest != configuration_)
    add_configuration(latest, decisions);
#endif
  if (records_writes_ && node.commit_index() > commit_index_) {
    decisions.push_back(decision::Commits{.index = node.commit_index()});
  }
}

// Returns false, and adds nothing, if the node has no new snapshot.
bool LogWatcher::add_snapshot([[maybe_unused]] const ObservedNode& node,
                              [[maybe_unused]] Decisions& decisions) const {
#if RAFT_HAS_SNAPSHOTS
  if (node.snapshot_index() == snapshot_index_) return false;
  if (install_) {
    decisions.push_back(*install_);
  } else {
    decisions.push_back(
        decision::Compacts{.index = node.snapshot_index(),
                           .first_before = first_index_,
                           .first_after = node.log().first_index()});
  }
  return true;
#else
  return false;
#endif
}

// Adds the deletion, if there was one. Returns the index of the last entry from
// before the input that the log still has.
Index LogWatcher::add_deletion(const RaftLog& log, Decisions& decisions) const {
  const bool has_conflict =
      conflict_ && !log.matches(conflict_->index, conflict_->term);
  const Index first = has_conflict ? conflict_->index : log.last_index() + 1;
  if (first > last_index_) return last_index_;
  decisions.push_back(decision::Deletes{
      .first = first, .last = last_index_, .has_conflict = has_conflict});
  return first - 1;
}

#if RAFT_HAS_MEMBERS
void LogWatcher::start(const Configuration& configuration,
                       Decisions& decisions) {
  configuration_ = configuration;
  // The members that have founded the cluster are no news.
  if (configuration.index != 0) add_configuration(configuration, decisions);
}

void LogWatcher::add_configuration(const Configuration& latest,
                                   Decisions& decisions) {
  decisions.push_back(decision::UsesConfiguration{
      .index = latest.index,
      .members = ids_of(latest.members),
      .new_members = ids_of(latest.new_members),
      .is_rollback = latest.index < configuration_.index});
  configuration_ = latest;
}
#endif

}  // namespace raft
