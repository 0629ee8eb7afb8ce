// Checks the safety properties of Figure 3 on the playground's reports: see
// log_guarantees.h.
#include "learn/playground/log_guarantees.h"

#include <algorithm>

#include "learn/playground/english.h"

namespace raft::playground {
namespace {

bool are_same(const EntryView& one, const EntryView& other) {
  return one.index == other.index && one.term == other.term &&
         one.kind == other.kind && one.key == other.key &&
         one.value == other.value;
}

// Returns whether the node may have the entry. A snapshot does not show its
// entries, so it counts as having every entry up to its index.
bool may_have(const NodeView& node, const EntryView& entry) {
  return entry.index <= node.snapshot_index ||
         std::ranges::any_of(node.log, [&](const EntryView& own) {
           return are_same(own, entry);
         });
}

}  // namespace

std::string LogGuarantees::breach_in(const Action& action,
                                     const ClusterView& view) {
  if (action.verb == Verb::kAdd || action.verb == Verb::kRemove) {
    have_members_changed_ = true;
  }
  std::string breach;
  for (const NodeView& node : view.nodes) {
    if (breach.empty() && node.role == "leader")
      breach = breach_by_leader(node);
  }
  for (const NodeView& node : view.nodes) {
    if (breach.empty()) breach = breach_by_commits(node, view);
  }
  return breach;
}

std::string LogGuarantees::breach_by_leader(const NodeView& leader) {
  const NodeId first =
      leaders_.try_emplace(leader.term, leader.id).first->second;
  if (first != leader.id) {
    return "Election Safety is broken: " + named({first, leader.id}) +
           " have both led term " + text_of(leader.term) + ".";
  }
  for (const auto& [index, commit] : commits_) {
    // A commit binds no leader of an earlier term.
    if (leader.term < commit.term || may_have(leader, commit.entry)) continue;
    return "Leader Completeness is broken: " + named({leader.id}) +
           " has led without the entry that " + named({commit.node}) +
           " had committed at index " + text_of(index) + ".";
  }
  return "";
}

std::string LogGuarantees::breach_by_commits(const NodeView& node,
                                             const ClusterView& view) {
  for (const EntryView& entry : node.log) {
    if (!entry.is_committed) break;
    const auto [found, is_new] =
        commits_.try_emplace(entry.index, Commit{entry, node.id, node.term});
    const Commit& first = found->second;
    if (!are_same(first.entry, entry)) {
      return "State Machine Safety is broken: " + named({node.id}) +
             " has committed another entry at index " + text_of(entry.index) +
             " than " + named({first.node}) + " had.";
    }
    // An entry must be on a majority when it is first committed. Once members
    // have changed, a majority of all nodes is no longer the right measure.
    if (!is_new || have_members_changed_) continue;
    const auto copies = static_cast<std::size_t>(std::ranges::count_if(
        view.nodes,
        [&](const auto& holder) { return may_have(holder, entry); }));
    if (2 * copies <= view.nodes.size()) {
      return "Durability is broken: " + named({node.id}) +
             " has committed entry " + text_of(entry.index) +
             " while it was on only " + text_of(copies) + " of " +
             counted(view.nodes.size(), "node") + ".";
    }
  }
  return "";
}

}  // namespace raft::playground
