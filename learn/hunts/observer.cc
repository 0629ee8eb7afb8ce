// Copies, prints and falsifies node states for a learner's test: see
// observer.h.
#include "learn/hunts/observer.h"

#include <array>
#include <utility>

namespace raft::hunt {
namespace {

constexpr std::size_t kEntriesShownMax = 16;

// The random number generator for the current wrong result: see trial.h.
std::optional<Random> liar;

// Seeds `liar` for this query. Returns false unless the test runs in the "lie"
// mode.
bool prepare_lie(Moment moment, std::uint64_t query) {
  liar = liar_for(moment, query);
  return liar.has_value();
}

// Returns the true number half of the time, so that a test gets past its `if`
// conditions and reaches its assertions. Otherwise returns a random number.
std::uint64_t lie_about(std::uint64_t number) {
  if (liar->below(2) == 0) return number;
  return std::array{number + 1, number / 2, liar->below(8)}[liar->below(3)];
}

Log lie_about(Log log) {
  if (liar->below(2) == 0) return log;
  log.resize(lie_about(log.size()), 1);
  for (Term& term : log) term = lie_about(term);
  return log;
}

}  // namespace

std::string text_of(const Log& log) {
  std::string text;
  for (Term term : log) {
    text += (text.empty() ? "" : " ") + std::to_string(term);
  }
  return text;
}

NodeState state_of(NodeId id, const RaftNode& node, NodeId size) {
  NodeState state{.id = id,
                  .role = node.role(),
                  .current_term = node.current_term(),
                  .voted_for = node.voted_for(),
                  .commit_index = node.commit_index()};
  state.log.reserve(node.log().last_index());
  for (Index index = 1; index <= node.log().last_index(); ++index) {
    state.log.push_back(node.log().term_at(index));
  }
  state.applied = state.log;
  state.applied.resize(node.last_applied());
  for (NodeId peer = 1; peer <= size && state.role == Role::kLeader; ++peer) {
    if (peer != id) state.match_index[peer] = node.match_index(peer);
  }
  return state;
}

std::string describe(const NodeState& state) {
  const std::array roles = {"follower ", "candidate", "leader   "};
  const std::string vote =
      state.voted_for == kNoNode
          ? "no vote         "
          : "voted for node " + std::to_string(state.voted_for);
  std::string log = text_of(state.log);
  if (state.log.size() > kEntriesShownMax) {
    log = "of " + std::to_string(state.log.size()) + ": ... " +
          text_of(Log(state.log.end() - kEntriesShownMax, state.log.end()));
  }
  return "node " + std::to_string(state.id) + "  " +
         roles[static_cast<std::size_t>(state.role)] + "  term " +
         std::to_string(state.current_term) + "  " + vote + "  commit " +
         std::to_string(state.commit_index) + "  log " + log + "\n";
}

bool observed(bool truth, Moment moment, std::uint64_t query) {
  if (!prepare_lie(moment, query)) return truth;
  return liar->below(2) == 0 ? truth : !truth;
}

NodeState observed(NodeState truth, Moment moment) {
  if (!prepare_lie(moment, truth.id)) return truth;
  for (auto& [peer, index] : truth.match_index) index = lie_about(index);
  return {.id = truth.id,
          .role = static_cast<Role>(liar->below(3)),
          .current_term = lie_about(truth.current_term),
          .voted_for = lie_about(truth.voted_for),
          .log = lie_about(truth.log),
          .commit_index = lie_about(truth.commit_index),
          .applied = lie_about(truth.applied),
          .match_index = std::move(truth.match_index)};
}

std::optional<Log> observed(const std::optional<Log>& truth,
                            Moment moment,
                            std::uint64_t query) {
  if (!prepare_lie(moment, query)) return truth;
  if (liar->below(3) == 0) return std::nullopt;
  return lie_about(truth.value_or(Log()));
}

}  // namespace raft::hunt
