#include "operations/machine/earlier_votes.h"

#include <algorithm>

#include "operations/machine/machine_state.h"
#include "operations/machine/outcomes.h"

namespace raft {

// Until a majority agrees, a vote with an answer outranks a refusal, because a
// client may have received that answer.
std::string EarlierVotes::count(std::uint64_t index, const Vote& vote) {
  auto& votes = votes_[index];
  if (vote.voters == 1) votes.clear();
  votes.emplace(vote.node, vote.outcome);
  std::string best(kRefusedOutcome);
  for (const auto& [node, outcome] : votes) {
    const auto same = std::ranges::count(
        votes, outcome, [](const auto& other) { return other.second; });
    if (static_cast<std::uint64_t>(same) > vote.voters / 2) {
      best = outcome;
      forget(index);
      break;
    }
    if (best == kRefusedOutcome) best = outcome;
  }
  return best;
}

void assume_applied(MachineState& state, std::uint64_t through) {
  std::size_t at = state.position_of(through + 1);
  for (; at > 0 && state.commands[at - 1].outcome.empty(); --at) {
    state.commands[at - 1].outcome = kAssumedOutcome;
  }
}

void take_vote(MachineState& state, std::uint64_t index, const Vote& vote) {
  std::string& outcome = state.find(index)->outcome;
  const bool is_open = outcome.empty() || outcome == kAssumedOutcome ||
                       state.votes.is_counting(index);
  if (!is_open) return;
  const std::string before =
      std::exchange(outcome, state.votes.count(index, vote));
  const bool is_refused = outcome == kRefusedOutcome;
  if (!before.empty() && is_refused != (before == kRefusedOutcome)) {
    state.votes.note_revision();
    state.forget(index);
  }
  if (is_refused && !state.votes.is_counting(index)) ++state.refusals;
}

}  // namespace raft
