// Performs the steps of a Run, and describes each step in a line of text.
#include "learn/hunts/random_run.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "learn/hunts/observer.h"

namespace raft::hunt::random_run {
namespace {

std::string summary_of(const RequestVote&) {
  return "RequestVote";
}

std::string summary_of(const RequestVoteResult& result) {
  return result.vote_granted ? "vote" : "refusal to vote";
}

std::string summary_of(const AppendEntries& args) {
  if (args.entries.empty()) return "heartbeat";
  const std::string last = std::to_string(args.entries.back().index);
  if (args.entries.size() == 1) return "entry " + last;
  return "entries " + std::to_string(args.entries[0].index) + " to " + last;
}

std::string summary_of(const AppendEntriesResult& result) {
  if (!result.success) return "rejection";
  return "acknowledgement up to entry " + std::to_string(result.match_index);
}

std::string summary_of(const auto&) {
  return "message";
}

// Returns a line such as "node 2 receives node 1's vote, sent in term 1."
std::string arrival_of(const Envelope& envelope) {
  return std::visit(
      [&](const auto& message) {
        return name_of(envelope.to) + " receives " + name_of(envelope.from) +
               "'s " + summary_of(message) + ", sent in term " +
               std::to_string(message.term) + ".\n";
      },
      envelope.message);
}

// Returns a copy of the message that the step delivers, if the network has it.
std::optional<Envelope> selected_message(const Step& step, const Nodes& nodes) {
  const bool is_response = step.kind == Step::Kind::kResponse;
  std::size_t passed = 0;
  const auto found = std::find_if(
      nodes.waiting.rbegin(), nodes.waiting.rend(), [&](const Envelope& sent) {
        return sent.from == step.node && sent.to == step.other &&
               is_result(sent.message) == is_response &&
               passed++ == step.skipped;
      });
  if (found == nodes.waiting.rend()) return std::nullopt;
  Envelope envelope = *found;
  if (auto* args = std::get_if<AppendEntries>(&envelope.message)) {
    const std::size_t size = args->entries.size();
    args->entries.resize(size - std::min(size, step.entries_cut));
  }
  return envelope;
}

}  // namespace

Run::Run(NodeId size, Watchers watchers)
    : nodes_(size, {.term = 0}, /*shown=*/size),
      watchers_(std::move(watchers)) {
  nodes_.on_output = [this](NodeId id) { report_if_changed(id); };
  for (NodeId id = 1; id <= size; ++id) {
    states_[id] = nodes_.state(id);
    watchers_.check(states_[id]);
  }
}

// The unchanged nodes are also checked, because an invariant may compare them
// with the node that has changed.
void Run::take(const Step& step) {
  changed_ = kNoNode;
  act(step);
  if (changed_ == kNoNode) return;
  for (const auto& [id, state] : states_) {
    if (id != changed_) watchers_.check(state);
  }
}

void Run::act(const Step& step) {
  const NodeId id = step.node;
  switch (step.kind) {
    case Step::Kind::kTimeOut:
      if (nodes_.leads(id)) return;
      trace(id, " times out.\n");
      return nodes_.time_out(id);
    case Step::Kind::kHeartbeat:
      if (!nodes_.leads(id)) return;
      trace(id, " sends heartbeats.\n");
      return nodes_.tick_to_heartbeat(id);
    case Step::Kind::kPropose:
      if (!nodes_.leads(id)) return;
      trace(id, " receives a client's command.\n");
      nodes_.propose_at(id, "command");
      return;
    case Step::Kind::kRestart:
      trace(id, " crashes and restarts. It keeps its term, vote and log.\n");
      nodes_.restart(id);
      return report_if_changed(id);
    default:
      return deliver(step);
  }
}

void Run::deliver(const Step& step) {
  const std::optional<Envelope> envelope = selected_message(step, nodes_);
  if (!envelope) return;
  if (watchers_.trace) watchers_.trace(arrival_of(*envelope));
  nodes_.deliver(*envelope);
  report_if_changed(step.other);
  // A kCall is a whole RPC, so its response arrives in the same step.
  if (step.kind != Step::Kind::kCall) return;
  deliver({Step::Kind::kResponse, step.other, step.node});
}

void Run::report_if_changed(NodeId id) {
  NodeState state = nodes_.state(id);
  if (state == states_[id]) return;
  if (watchers_.trace) watchers_.trace("    " + describe(state));
  changed_ = id;
  states_[id] = std::move(state);
  watchers_.check(states_[id]);
}

void Run::trace(NodeId id, const char* event) const {
  if (watchers_.trace) watchers_.trace(name_of(id) + event);
}

}  // namespace raft::hunt::random_run
