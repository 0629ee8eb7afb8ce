#include "tests/sim/log_table.h"

#include <algorithm>
#include <iomanip>
#include <sstream>

namespace raft {
namespace {

constexpr Index kEntriesShownMax = 10;
constexpr Index kEntriesAfterFocus = 3;

std::string role_of(const NodeState& node) {
  if (!node.is_running) return "down";
  if (node.leads()) return "leader";
#if RAFT_HAS_MEMBERS
  if (node.role == Role::kPreCandidate) return "pre-cand.";
#endif
  return node.role == Role::kFollower ? "follower" : "candidate";
}

// The entry's term, "s" if a snapshot has replaced it, or nothing.
std::string cell_of(const NodeState& node, Index index) {
  if (index > node.last_index) return "";
  return index < node.first_index ? "s" : std::to_string(node.term_at(index));
}

std::string row_of(const std::vector<std::string>& head,
                   const std::vector<std::string>& cells) {
  std::ostringstream row;
  row << std::left << "  " << std::setw(6) << head[0] << std::setw(11)
      << head[1] << std::setw(6) << head[2] << std::setw(8) << head[3]
      << std::setw(5) << head[4] << std::right;
  for (const std::string& cell : cells) row << std::setw(4) << cell;
  std::string text = row.str();
  text.erase(text.find_last_not_of(' ') + 1);
  return text + "\n";
}

}  // namespace

std::string log_table(const std::map<NodeId, NodeState>& nodes, Index focus) {
  Index last = 0;
  for (const auto& [id, node] : nodes) last = std::max(last, node.last_index);
  if (focus > 0) {
    last =
        std::min(last, std::max(focus + kEntriesAfterFocus, kEntriesShownMax));
  }
  const Index first = last - std::min(last, kEntriesShownMax) + 1;
  std::vector<std::string> cells;
  for (Index index = first; index <= last; ++index)
    cells.push_back(std::to_string(index));
  std::string table =
      row_of({"node", "role", "term", "commit", "index"}, cells);
  bool shows_snapshot = false;
  for (const auto& [id, node] : nodes) {
    for (Index index = first; index <= last; ++index) {
      cells[index - first] = cell_of(node, index);
    }
    if (!cells.empty() && cells.front() == "s") shows_snapshot = true;
    const std::string commit =
        node.is_running ? std::to_string(node.commit_index) : "";
    table += row_of({std::to_string(id),
                     role_of(node),
                     std::to_string(node.term()),
                     commit,
                     ""},
                    cells);
  }
  table += "  Under each index is the term of that entry.";
  if (shows_snapshot) table += " An s stands for the snapshot.";
  return table + "\n";
}

}  // namespace raft
