// Writes snapshots, for the suites that do not ask who was in the cluster, and
// lists what is in one.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "common/files/files.h"
#include "common/result.h"
#include "disk/snapshot_file.h"

namespace raft {

inline Result<std::uint64_t> store_snapshot(
    Directory& directory,
    const LogOwner& owner,
    EntryId last,
    const KvSnapshot& snapshot,
    const std::atomic<bool>* gives_up = {}) {
#if RAFT_HAS_MEMBERS
  return write_snapshot(
      directory, owner, last, owner.founding, snapshot, gives_up);
#else
  return write_snapshot(directory, owner, last, snapshot, gives_up);
#endif
}

inline std::vector<std::string> keys_and_values(const KvSnapshot& snapshot) {
  std::vector<std::string> texts;
  snapshot.values.visit_from("", [&](const KeyValue& next) {
    texts.emplace_back(next.key());
    texts.emplace_back(next.value());
    return true;
  });
  return texts;
}

}  // namespace raft
