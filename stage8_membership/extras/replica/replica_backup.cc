#include "replica_backup.h"

namespace raft {

KvSnapshot snapshot_of_log(KvStore& applied, const RaftNode& node) {
  KvStore store;
  store.restore(applied.snapshot());  // a copy, so `applied` does not change
  const RaftLog& log = node.log();
  for (Index i = node.last_applied() + 1; i <= log.last_index(); ++i) {
    const Entry& entry = log.at(i);
    const auto command = decode(entry.command);
    if (entry.type != EntryType::kCommand) {
      store.skip(i);
    } else if (command) {
      store.apply(*command, i, entry.term);
    } else {
      break;  // a newer version wrote this command
    }
  }
  return store.snapshot();
}

}  // namespace raft
