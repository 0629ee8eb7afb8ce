// The notes below the playground's table: see notes.h.
#include "learn/playground/notes.h"

#include <set>

namespace raft::playground {

Sentences notes_on_kept_entries(const SimServer& server) {
  const Index first = server.node().log().first_index();
  const Index last = server.durable().base.index;  // of the snapshot
  if (first > last) return {};
  return {subject(server.id()) + " has kept " + entries_named(first, last) +
          " in memory, for a follower that was behind."};
}

// If members can change, the receiver may no longer have a match_index. But
// such a stage needs no note: it stops a node that has lost data.
void LostEntries::note_sent([[maybe_unused]] const Letter& letter,
                            [[maybe_unused]] const RaftNode& sender) {
#if !RAFT_HAS_MEMBERS
  const bool is_from_leader =
      std::holds_alternative<AppendEntries>(letter.message) &&
      sender.role() == Role::kLeader;
  if (!is_from_leader) return;
  matches_[{letter.from, letter.to}] = {.term = sender.current_term(),
                                        .index = sender.match_index(letter.to)};
#endif
}

Sentences LostEntries::notes_on(const ClusterView& view) const {
  Sentences notes;
  for (const NodeView& leader : view.nodes) {
    if (leader.role != "leader") continue;
    std::set<NodeId> followers;
    for (const NodeView& node : view.nodes) {
      const auto match = matches_.find({leader.id, node.id});
      // In a later term, another leader may have deleted the node's entries.
      const bool has_lost =
          match != matches_.end() && match->second.term == leader.term &&
          node.term <= leader.term && node.last_index() < match->second.index;
      if (has_lost) followers.insert(node.id);
    }
    if (followers.empty()) continue;
    notes.push_back(
        subject(followers, "lack") + " entries that " + named({leader.id}) +
        " counts as stored there. A match_index never decreases, so only " +
        (view.has_elections ? "a new" : "a restarted") +
        " leader sends them again.");
  }
  return notes;
}

}  // namespace raft::playground
