#include "tests/sim/story/node_state.h"

#include "tests/sim/server/sim_snapshots.h"

namespace raft {
namespace {

ConfigurationAt latest_configuration_in(const RaftLog& log,
                                        const std::vector<Entry>& committed) {
  for (Index index = log.last_index(); index > 0; --index) {
    const bool is_in_log = index >= log.first_index();
    if (!is_in_log && index > committed.size()) continue;
    const auto sets =
        members_in(is_in_log ? log.at(index) : committed[index - 1]);
    if (sets) return {.index = index, .sets = *sets};
  }
  return {};
}

}  // namespace

Term NodeState::term_at(Index index) const {
  const auto next = terms.upper_bound(index);
  if (index > last_index || next == terms.begin()) return 0;
  return std::prev(next)->second;
}

Index NodeState::match_index(NodeId peer) const {
  return leads() && peers.contains(peer) ? peers.at(peer).match_index : 0;
}

std::uint64_t NodeState::acked_read_round(NodeId peer) const {
  return leads() && peers.contains(peer) ? peers.at(peer).acked_read_round : 0;
}

bool NodeState::uses_logged_configuration() const {
  if (logged_configuration.index == 0) return configuration.index == 0;
  return configuration == logged_configuration;
}

NodeState running_state(const RaftNode& node,
                        const std::vector<Entry>& committed,
                        const NodeState& earlier) {
  NodeState state{.is_running = true,
                  .role = node.role(),
                  .ballot = ballot_of(node),
                  .first_index = node.log().first_index(),
                  .last_index = node.log().last_index(),
                  .commit_index = node.commit_index(),
                  .last_applied = node.last_applied(),
                  .snapshot_index = snapshot_index_of(node)};
  for (const auto& run : node.log().runs_) state.terms[run.first] = run.term;
  for (const auto& [id, progress] : node.progress_) {
    state.peers[id] = {progress.next_index, progress.match_index};
  }
#if RAFT_HAS_ELECTIONS
  state.votes = {node.votes_.begin(), node.votes_.end()};
  state.read_index_id = node.pending_read_index_;
  state.read_round = node.read_round_;
  for (const auto& [id, progress] : node.progress_)
    state.peers[id].acked_read_round = progress.acked_read_round;
#endif
#if RAFT_HAS_MEMBERS
  state.configuration = {.index = node.log().configuration().index,
                         .sets = latest_members(node).value()};
#endif
  const bool has_same_log = earlier.is_running &&
                            earlier.last_index == state.last_index &&
                            earlier.terms == state.terms;
  state.logged_configuration =
      has_same_log || !RAFT_HAS_MEMBERS
          ? earlier.logged_configuration
          : latest_configuration_in(node.log(), committed);
  return state;
}

NodeState stored_state(const Durable& disk) {
  NodeState state{.ballot = disk.ballot,
                  .first_index = disk.base.index + 1,
                  .last_index = disk.entries.size(),
                  .snapshot_index = disk.base.index};
  for (const Entry& entry : disk.entries) {
    if (entry.term != state.term_at(entry.index))
      state.terms[entry.index] = entry.term;
  }
  return state;
}

}  // namespace raft
