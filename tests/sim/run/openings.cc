#include "tests/sim/run/openings.h"

#include <algorithm>
#include <tuple>

namespace raft {
namespace {

// Whether the candidate's log is at least as up-to-date as the voter's
// (§5.4.1).
bool accepts_log_of(const Elector& voter, const Elector& candidate) {
  return std::tie(candidate.last.term, candidate.last.index) >=
         std::tie(voter.last.term, voter.last.index);
}

bool can_vote_in(const Elector& voter, Term term) {
  const auto [current_term, voted_for] = voter.ballot;
  return current_term < term || (current_term == term && voted_for == kNoNode);
}

bool are_majority_of(const std::set<NodeId>& voters,
                     const std::set<NodeId>& members) {
  const auto votes = std::ranges::count_if(
      members, [&](NodeId member) { return voters.contains(member); });
  return 2 * static_cast<std::size_t>(votes) > members.size();
}

bool would_win(const Elector& candidate, const std::set<NodeId>& voters) {
  const MemberSets& sets = candidate.members;
  return sets.contains(candidate.id) && are_majority_of(voters, sets.members) &&
         (!sets.is_joint() || are_majority_of(voters, sets.new_members));
}

}  // namespace

std::optional<Opening> find_opening(const std::vector<Elector>& electors,
                                    Term won_term) {
  for (const Elector& candidate : electors) {
    // A candidate that lacks a committed entry does harm in any term that it
    // wins.
    const bool needs_won_term = candidate.has_all_committed;
    if (needs_won_term && candidate.ballot.current_term + 1 != won_term) {
      continue;
    }
    std::set<NodeId> voters;
    for (const Elector& voter : electors) {
      if (needs_won_term && !can_vote_in(voter, won_term)) continue;
      if (accepts_log_of(voter, candidate)) voters.insert(voter.id);
    }
    if (would_win(candidate, voters)) return Opening{candidate.id, voters};
  }
  return std::nullopt;
}

}  // namespace raft
