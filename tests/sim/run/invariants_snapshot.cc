// What a snapshot is worth: the entries that it replaces (§7).
#include <algorithm>

#include "tests/sim/run/invariants_require.h"

namespace raft {

void Invariants::check_snapshot(const SimServer& server,
                                const SnapshotWork& work) {
  if (work.file.empty()) return;
  snapshot_bytes_ = std::max(snapshot_bytes_, work.file.size());
  if (!checks_rules_) return;
  const auto known =
      snapshots_.emplace(std::pair(work.last_index, work.last_term), work.file)
          .first;
  require(known->second == work.file,
          "snapshots of the same entries are the same (§7)",
          server,
          "its own differs from another server's, up to",
          work.last_index);
}

void Invariants::check_forgotten(const SimServer& server, Seen& seen) const {
  const Index first = server.node().log().first_index();
  require(first <= server.applied().size() + 1,
          "a log forgets only what is applied (§7)",
          server,
          "its log begins with",
          first);
  require(seen.first_index <= first,
          "a log forgets for ever (§7)",
          server,
          "its first index falls to",
          first);
  seen.first_index = first;
}

void Invariants::check_restored(SimServer& server, Seen& seen) const {
  if (server.restored() == seen.restored) return;
  seen.restored = server.restored();
  const Index applied = server.applied().size();
  const StoreText found = server.state();
  const StoreText& wanted = states_[applied - 1];
  if (found == wanted) return;
  const std::string item = first_difference(found, wanted);
  violate(guarantees::kSnapshotEqualsEntries,
          node_name(server.id()) + " has loaded a snapshot. After " +
              entry_name(applied) + " it has " + item_text(found, item) +
              ", but the log leads to " + item_text(wanted, item),
          {.node = server.id(), .index = applied});
}

}  // namespace raft
