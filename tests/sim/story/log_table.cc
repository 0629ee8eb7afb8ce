#include "tests/sim/story/log_table.h"

#include <algorithm>
#include <iomanip>
#include <sstream>

#include "tests/sim/story/paragraph.h"
#include "tests/sim/story/state_words.h"

namespace raft {
namespace {

constexpr Index kEntriesShownMax = 10;

std::string role_of(const NodeState& node) {
  if (!node.is_running) return "down";
  if (node.leads()) return "leader";
#if RAFT_HAS_MEMBERS
  if (node.role == Role::kPreCandidate) return "pre-cand.";
#endif
  return node.role == Role::kFollower ? "follower" : "candidate";
}

// The entry's term, or nothing. An "s" marks what a snapshot has replaced.
std::string cell_of(const NodeState& node, Index index) {
  if (index > node.last_index) return "";
  if (index + 1 == node.first_index)
    return "s" + std::to_string(node.term_at(index));
  return index < node.first_index ? "s" : std::to_string(node.term_at(index));
}

int cell_width_for(const std::map<NodeId, NodeState>& nodes,
                   const std::set<Index>& indexes) {
  std::size_t width = 3;
  for (const Index index : indexes) {
    width = std::max(width, std::to_string(index).size());
    for (const auto& [id, node] : nodes)
      width = std::max(width, cell_of(node, index).size());
  }
  return static_cast<int>(width);
}

// A bar stands between two cells whose indexes are not adjacent.
std::string row_of(const std::vector<std::string>& head,
                   const std::map<Index, std::string>& cells,
                   int cell_width) {
  std::ostringstream row;
  row << std::left << "  " << std::setw(6) << head[0] << std::setw(11)
      << head[1] << std::setw(6) << head[2] << std::setw(8) << head[3]
      << std::setw(5) << head[4] << std::right;
  for (const auto& [index, cell] : cells) {
    const bool follows_gap =
        index != cells.begin()->first && !cells.contains(index - 1);
    row << (follows_gap ? "|" : " ") << std::setw(cell_width) << cell;
  }
  std::string text = row.str();
  text.erase(text.find_last_not_of(' ') + 1);
  return text + "\n";
}

std::set<Index> indexes_to_show(const std::map<NodeId, NodeState>& nodes,
                                Index focus) {
  Index last = 0;
  for (const auto& [id, node] : nodes) last = std::max(last, node.last_index);
  std::set<Index> shown;
  const auto show = [&](Index index) {
    if (1 <= index && index <= last && shown.size() < kEntriesShownMax)
      shown.insert(index);
  };
  // The most important ones come first.
  show(focus);
  for (const auto& [id, node] : nodes) show(node.last_index);
  for (const auto& [id, node] : nodes) show(node.commit_index);
  for (const auto& [id, node] : nodes) show(node.configuration.index);
  for (const auto& [id, node] : nodes) show(node.first_index - 1);
  const Index center = focus == 0 ? last : std::min(focus, last);
  for (Index distance = 1; distance < kEntriesShownMax; ++distance) {
    if (distance < center) show(center - distance);
    show(center + distance);
  }
  return shown;
}

// Running nodes with the same configuration share a line.
std::string configurations_of(const std::map<NodeId, NodeState>& nodes) {
  std::map<std::string, std::set<NodeId>> users;
  for (const auto& [id, node] : nodes) {
    if (node.is_running) users[configuration_of(node)].insert(id);
  }
  std::string lines;
  for (const auto& [configuration, ids] : users) {
    lines +=
        paragraph("On " + node_names(ids) + ": " + configuration + ".", "  ");
  }
  return lines;
}

}  // namespace

std::string log_table(const std::map<NodeId, NodeState>& nodes, Index focus) {
  const std::set<Index> indexes = indexes_to_show(nodes, focus);
  const int width = cell_width_for(nodes, indexes);
  std::map<Index, std::string> cells;
  for (const Index index : indexes) cells[index] = std::to_string(index);
  std::string table =
      row_of({"node", "role", "term", "commit", "index"}, cells, width);
  bool shows_snapshot = false;
  for (const auto& [id, node] : nodes) {
    for (const Index index : indexes) cells[index] = cell_of(node, index);
    if (!cells.empty() && cells.begin()->second.starts_with("s"))
      shows_snapshot = true;
    const std::string commit =
        node.is_running ? std::to_string(node.commit_index) : "";
    table += row_of({std::to_string(id),
                     role_of(node),
                     std::to_string(node.term()),
                     commit,
                     ""},
                    cells,
                    width);
  }
  std::string legend = "Under each index is the term of that entry.";
  if (shows_snapshot) legend += " An s stands for the snapshot.";
  if (table.contains('|')) legend += " At a bar, indexes are left out.";
  return table + paragraph(legend, "  ") +
         (RAFT_HAS_MEMBERS ? configurations_of(nodes) : "");
}

}  // namespace raft
