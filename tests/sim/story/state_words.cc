#include "tests/sim/story/state_words.h"

#include "common/decisions/decision_text.h"
#include "tests/sim/run/message_words.h"

namespace raft {

std::string entry_of(const NodeState& node, Index index) {
  return entry_id(index, node.term_at(index));
}

std::string log_of(const NodeState& node) {
  if (node.last_index == 0) return "an empty log";
  return "a log up to " + entry_of(node, node.last_index);
}

std::string disk_of(const NodeState& node) {
  const std::string log = log_of(node);
  if (!RAFT_HAS_ELECTIONS) return log;
  const NodeId vote = node.ballot.voted_for;
  return term_name(node.term()) + ", " +
         (vote == kNoNode ? "no vote" : "a vote for " + node_name(vote)) +
         (node.snapshot_index == 0
              ? ""
              : ", a snapshot up to " + entry_of(node, node.snapshot_index)) +
         ", and " + log;
}

std::string configuration_of(const NodeState& node) {
  const auto& [index, sets] = node.configuration;
  if (sets.members.empty()) return "no configuration";
  if (index == 0) return "the first configuration " + members_text(sets);
  return "the configuration " + members_text(sets) + " of " + entry_name(index);
}

std::string logged_action(const RunEvent& event, const Decision& decision) {
  const NodeId node = event.node;
  const std::string action =
      sentence_of(node, decision).substr(node_name(node).size() + 1);
  // The message and the state beside it show these reasons already.
  const auto* vote = std::get_if<decision::Votes>(&decision);
  const bool is_plain = (vote && vote->obstacle == decision::Votes::kNone) ||
                        std::holds_alternative<decision::Campaigns>(decision);
  // The server's reasons to install a snapshot assume that it brings news.
  const auto* install = std::get_if<decision::InstallsSnapshot>(&decision);
  const bool has_no_reason =
      install && install->index <= event.before->commit_index;
  return is_plain || has_no_reason ? action.substr(0, action.find(':'))
                                   : action;
}

std::string crash_action(const RunEvent& event) {
  std::string text = event.fault;
  if (event.before->snapshot_index > event.after->snapshot_index) {
    text +=
        ", before it has finished replacing its stored log for the new "
        "snapshot";
  }
  return text + ". It has stored " + disk_of(*event.after);
}

std::string apply_action(const RunEvent& event) {
  const std::string& command = event.decided<decision::Applies>()->command;
  std::string text =
      without_padding(logged_action(event, event.decisions.front()));
  if (!client_of(command).empty()) {
    text += ". That is " + write_name(command);
    text += event.session_before ? ", whose session was at write " +
                                       std::to_string(*event.session_before)
                                 : ", who had no session";
  }
  for (const std::string& client : event.evicted)
    text += ". The store then evicts the session of " + client;
  return text;
}

std::string snapshot_action(const RunEvent& event) {
  std::string text = "has applied up to " +
                     entry_name(event.after->last_applied) +
                     ", and copies its store as a snapshot up to " +
                     entry_id(event.snapshot.index, event.snapshot.term);
  if (event.after->configuration.index > 0)
    text += ", with the configuration " + members_text(event.snapshots_members);
  return text;
}

std::string rewrite_action(const RunEvent& event) {
  std::string text = "has " + log_of(*event.after) +
                     ", and begins to replace its stored log. The new one "
                     "starts from the snapshot up to " +
                     entry_id(event.snapshot.index, event.snapshot.term);
  if (event.after->configuration.index > 0)
    text += " with the configuration " + members_text(event.snapshots_members);
  if (!event.rewritten) return text + ", and has no entries";
  const auto [first, last] = *event.rewritten;
  if (first == last) return text + ", and has " + entry_name(first);
  return text + ", and has entries " + std::to_string(first) + " to " +
         std::to_string(last);
}

}  // namespace raft
