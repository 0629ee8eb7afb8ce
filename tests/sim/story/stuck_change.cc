#include "tests/sim/story/stuck_change.h"

#include "tests/sim/parts/sim_words.h"
#include "tests/sim/story/paragraph.h"

namespace raft {
namespace {

// The leader's next step in its change, or an empty text.
std::string awaited_by(NodeId id, const NodeState& leader) {
  const auto& [index, sets] = leader.configuration;
  if (index > leader.commit_index) {
    std::set<NodeId> holders;
    for (const auto& [peer, progress] : leader.peers) {
      if (progress.match_index >= index) holders.insert(peer);
    }
    return "commit " + entry_name(index) + ", which its matchIndex has on " +
           (holders.empty() ? "no follower" : node_names(holders));
  }
  if (!sets.is_joint())
    return sets.contains(id) ? ""
                             : "step down, because it is no member any more";
  if (leader.term_at(leader.commit_index) != leader.term())
    return "commit an entry of its own term";
  return "append the new configuration. It has committed the joint one, and an "
         "entry of its own term";
}

}  // namespace

std::string stuck_change(const std::map<NodeId, NodeState>& nodes) {
  const std::string waits = "The change of the members waits for ";
  std::string text;
  bool has_leader = false;
  std::set<NodeId> changing;
  for (const auto& [id, node] : nodes) {
    if (node.leads()) has_leader = true;
    const auto& [index, sets] = node.configuration;
    if (index == 0) continue;
    if (sets.is_joint() || index > node.commit_index) changing.insert(id);
    const std::string step = node.leads() ? awaited_by(id, node) : "";
    if (!step.empty())
      text += paragraph(waits + node_name(id) + " to " + step + ".");
  }
  if (has_leader || changing.empty()) return text;
  return paragraph(
      waits + "a leader: on " + node_names(changing) +
      ", the configuration is joint, or not known to be committed.");
}

}  // namespace raft
