// Converts a simulated server's state to the playground's NodeView: see view.h.
#include "learn/playground/view.h"

#include "tests/sim/server/sim_members.h"

namespace raft::playground {
namespace {

// Returns the entries after the snapshot. `disk.base` is the last entry that
// the snapshot replaces, but `disk.entries` still begins at index 1.
std::vector<EntryView> log_of(const SimServer& server, Index commit_index) {
  const Durable& disk = server.durable();
  std::vector<EntryView> log;
  for (Index index = disk.base.index + 1; index <= server.last_index();
       ++index) {
    const Entry entry = server.entry_at(index);
    EntryView view = view_of(entry);
    view.index = index;
    view.is_stored =
        index <= disk.entries.size() && disk.entries[index - 1] == entry;
    view.is_committed = index <= commit_index;
    log.push_back(view);
  }
  return log;
}

void add_volatile_state(const SimServer& server,
                        const std::set<std::string>& keys,
                        NodeView& view) {
  const RaftNode& node = server.node();
  view.role = role_of(node);
  view.term = node.current_term();
  view.vote = ballot_of(node).voted_for;
  view.commit_index = node.commit_index();
  for (const std::string& key : keys) {
    if (const auto value = server.kv_store().get(key)) view.store[key] = *value;
  }
  if (const auto sets = latest_members(node)) {
    view.members = sets->members;
    view.new_members = sets->new_members;
  }
}

}  // namespace

std::string role_of(const RaftNode& node) {
  if (node.role() == Role::kLeader) return "leader";
#if RAFT_HAS_ELECTIONS
  if (node.role() == Role::kCandidate) return "candidate";
#endif
#if RAFT_HAS_MEMBERS
  if (node.role() == Role::kPreCandidate) return "pre-candidate";
  if (node.is_outside()) return "outside";  // not a member, or not yet
#endif
  return "follower";
}

EntryView view_of(const Entry& entry) {
  EntryView view{.index = entry.index, .term = entry.term, .kind = "no-op"};
  if (const auto sets = members_in(entry)) {
    // A configuration: C_old,new or C_new (§6).
    view.kind = sets->is_joint() ? "joint" : "new";
  } else if (const auto command = decode(entry.command)) {
    view.kind = command->operation == Operation::kPut   ? "put"
                : command->operation == Operation::kCas ? "cas"
                                                        : "delete";
    view.key = command->key;
    view.value = command->value;
#if RAFT_HAS_SESSIONS
    view.client = command->client_id;
    view.serial = command->serial;
#endif
  }
  return view;
}

NodeView view_of(const SimServer& server, const std::set<std::string>& keys) {
  const Durable& disk = server.durable();
  NodeView view{.id = server.id(),
                .is_running = server.is_running(),
                .role = "down",
                .term = disk.ballot.current_term,
                .vote = disk.ballot.voted_for,
                .snapshot_index = disk.base.index};
  if (server.is_running()) add_volatile_state(server, keys, view);
  view.log = log_of(server, view.commit_index);
  return view;
}

}  // namespace raft::playground
