// A backup of a node that has no majority.
#include <algorithm>
#include <utility>

#include "replica/replica.h"

namespace raft {

// As take_due_snapshot(), for requests that are stale.
std::optional<NewSnapshot> Replica::take_snapshot_of_log() {
  const RaftLog& log = node_.log();
  log_bytes_ = 0;
  auto store = std::make_shared<KvSnapshot>(snapshot_of_log());
  const Index index = std::max(node_.last_applied(), store->last_applied);
  for (SnapshotRequest& request : pending_snapshots_) {
    if (request.is_stale) request.index = index;
  }
  new_snapshot_ = {.index = index, .term = log.term_at(index)};
  return NewSnapshot{.last = *new_snapshot_, .store = std::move(store)};
}

// What the store will hold if all of the log becomes committed.
KvSnapshot Replica::snapshot_of_log() {
  KvStore store;
  store.restore(store_.snapshot());
  const RaftLog& log = node_.log();
  for (Index i = node_.last_applied() + 1; i <= log.last_index(); ++i) {
    const Entry& entry = log.at(i);
    const auto command = decode(entry.command);
    if (entry.type != EntryType::kCommand) {
      store.skip(i);
    } else if (command) {
      store.apply(*command, i, entry.term);
    } else {
      break;  // by a newer program
    }
  }
  return store.snapshot();
}

}  // namespace raft
