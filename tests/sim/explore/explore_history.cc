#include "tests/sim/explore/explore_history.h"

#include <algorithm>

namespace raft {
namespace {

// Up to the last index at which both logs have an entry of the same term, they
// are the same.
bool match(const RaftLog& a, const RaftLog& b) {
  bool must_match = false;
  for (Index index = std::min(a.last_index(), b.last_index()); index > 0;
       --index) {
    must_match = must_match || a.term_at(index) == b.term_at(index);
    if (must_match && a.at(index) != b.at(index)) return false;
  }
  return true;
}

bool is_leader(const RaftNode& node) {
  return node.role() == Role::kLeader;
}

bool begins_with(const RaftLog& log, const RaftLog& start) {
  return log.matches(start.last_index(), start.last_term()) &&
         match(log, start);
}

}  // namespace

std::string History::add(NodeId id,
                         const RaftNode& before,
                         const RaftNode& after,
                         const std::vector<const RaftNode*>& servers) {
  if (!note_leader(id, after)) return "Election Safety (Fig. 3, §5.2)";
  const bool still_leads = is_leader(before) && is_leader(after) &&
                           before.current_term() == after.current_term();
  if (still_leads && !begins_with(after.log(), before.log())) {
    return "Leader Append-Only (Fig. 3, §5.3)";
  }
  for (const RaftNode* server : servers) {
    if (!match(after.log(), server->log()))
      return "Log Matching (Fig. 3, §5.3)";
  }
  if (!note_committed(after)) return "State Machine Safety (Fig. 3, §5.4.3)";
  for (const RaftNode* server : servers) {
    if (is_leader(*server) && !has_committed(*server)) {
      return "Leader Completeness (Fig. 3, §5.4)";
    }
  }
  return "";
}

bool History::note_leader(NodeId id, const RaftNode& node) {
  if (!is_leader(node)) return true;
  leaders_.resize(std::max<std::size_t>(leaders_.size(), node.current_term()));
  NodeId& leader = leaders_[node.current_term() - 1];
  if (leader == kNoNode) leader = id;
  return leader == id;
}

bool History::note_committed(const RaftNode& node) {
  for (Index index = 1; index <= node.commit_index(); ++index) {
    const Entry entry = node.log().at(index);
    if (index > committed_.size()) {
      committed_.push_back({.entry = entry, .term = node.current_term()});
    }
    if (entry != committed_[index - 1].entry) return false;
  }
  return true;
}

// What was committed in an earlier term than the leader's is in its log.
bool History::has_committed(const RaftNode& leader) const {
  return std::ranges::all_of(committed_, [&](const Committed& committed) {
    return committed.term >= leader.current_term() ||
           leader.log().matches(committed.entry.index, committed.entry.term);
  });
}

std::string text_of(const History& history, const Renaming& names) {
  std::string text;
  for (NodeId leader : history.leaders_) text += std::to_string(names[leader]);
  for (const History::Committed& committed : history.committed_) {
    text += "," + std::to_string(committed.term) + ":" +
            text_of(committed.entry, names);
  }
  return text;
}

std::string name_of(const Envelope& envelope) {
  static const char* const kNames[] = {
      "entries", "a result", "a request for its vote", "a vote's result"};
  const std::size_t kind = envelope.message.index();
  return (kind < std::size(kNames) ? kNames[kind] : "a message") +
         std::string(" from server ") + std::to_string(envelope.from);
}

std::string summary_of(const RaftNode& node) {
  std::string text = is_leader(node) ? "leads" : "is";
  text += " in term " + std::to_string(node.current_term()) + ", log";
  for (Index index = 1; index <= node.log().last_index(); ++index) {
    const Entry entry = node.log().at(index);
    text += " " + std::to_string(entry.term);
    if (entry.type == EntryType::kNoOp) text += "-";
    if (entry.type == EntryType::kCommand) text += entry.command;
    if (entry.type == EntryType::kConfiguration) text += "{}";
    if (index == node.commit_index()) text += " |";
  }
  return text;
}

}  // namespace raft
