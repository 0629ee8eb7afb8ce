// Answers the playground's command "show": see shows.h.
#include "learn/playground/shows.h"

#include "learn/playground/english.h"

namespace raft::playground {
namespace {

std::string joined(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) {
    text += (text.empty() ? "" : " ") + word;
  }
  return text;
}

std::string leaders_in(const ClusterView& view) {
  std::set<NodeId> ids;
  for (const NodeView& node : view.nodes) {
    if (node.role == "leader") ids.insert(node.id);
  }
  return ids.empty() ? "nobody" : named(ids);
}

// Returns "[snapshot 2:no-op 2:red]", or "[red blue]" in a stage without
// elections, where all entries have the same term.
std::string log_of(const NodeView& node, bool has_elections) {
  std::vector<std::string> words;
  if (node.snapshot_index > 0) words.emplace_back("snapshot");
  for (const EntryView& entry : node.log) {
    words.push_back((has_elections ? text_of(entry.term) + ":" : "") +
                    (entry.kind == "put" ? entry.value : entry.kind));
  }
  return "[" + joined(words) + "]";
}

std::string store_of(const NodeView& node) {
  std::vector<std::string> words;
  for (const auto& [key, value] : node.store) {
    words.push_back(key + "=" + value);
  }
  return "{" + joined(words) + "}";
}

// Returns "{alice 2: ok, bob 1: conflict}".
std::string sessions_of(const NodeView& node) {
  std::string text;
  for (const SessionView& session : node.sessions) {
    text += (text.empty() ? "" : ", ") + session.client + " " +
            text_of(session.serial) + ": " + session.result;
  }
  return "{" + text + "}";
}

std::string set_of(const std::set<NodeId>& ids) {
  std::vector<std::string> words;
  for (const NodeId id : ids) words.push_back(text_of(id));
  return "[" + joined(words) + "]";
}

std::string members_of(const NodeView& node) {
  if (node.new_members.empty()) return "only " + set_of(node.members);
  return "both " + set_of(node.members) + " and " + set_of(node.new_members);
}

std::string fact_of(const NodeView& node, Fact fact, bool has_elections) {
  if (fact == Fact::kLog) return log_of(node, has_elections);
  if (fact == Fact::kTerm) return "term=" + text_of(node.term);
  if (fact == Fact::kCommit) return "commit=" + text_of(node.commit_index);
  if (fact == Fact::kSessions) return sessions_of(node);
  return fact == Fact::kStore ? store_of(node) : members_of(node);
}

}  // namespace

Answer answer_to_show(const Action& action,
                      const std::string& command,
                      const ClusterView& view) {
  if (action.fact == Fact::kLeaders) {
    return {.command = command, .text = leaders_in(view)};
  }
  const NodeView* node = view.addressee_of(action);
  const bool is_on_disk =
      action.fact == Fact::kLog || action.fact == Fact::kTerm;
  if (node != nullptr && (node->is_running || is_on_disk)) {
    return {.command = command,
            .text = fact_of(*node, action.fact, view.has_elections)};
  }
  return {
      .command = command,
      .outcome = Outcome::kFailed,
      .text = "error: " + (node == nullptr ? kNoLeader : is_down(node->id))};
}

}  // namespace raft::playground
