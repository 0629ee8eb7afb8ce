#include "tests/sim/run/moment_finder.h"

#include <algorithm>
#include <utility>

#include "tests/sim/run/invariants_require.h"

namespace raft {

std::vector<SimMoment> moments_of_stage() {
  using enum SimMoment;
  std::vector<SimMoment> moments = {kAppend,
                                    kPartialReplication,
                                    kCommit,
                                    kOverwrite,
                                    kRestart,
                                    kLateMessage};
  if (RAFT_HAS_ELECTIONS) {
    moments.insert(moments.end(),
                   {kCandidacy,
                    kVote,
                    kElection,
                    kSecondLeader,
                    kStepDown,
                    kReadRound,
                    kReadIndex});
  }
  if (RAFT_HAS_SNAPSHOTS) {
    moments.insert(moments.end(),
                   {kSnapshotTaken, kSnapshotSent, kSnapshotInstalled});
  }
  if (RAFT_HAS_MEMBERS) {
    moments.insert(moments.end(), {kMemberChange, kTransfer});
  }
  return moments;
}

std::vector<SimMoment> MomentFinder::after_step(const SimServer& server) {
  using enum SimMoment;
  if (!server.is_running()) return {};
  const State now = state_of(server);
  const State before =
      std::exchange(states_.try_emplace(server.id(), now).first->second, now);
  if (now.crashes != before.crashes) return {kRestart};
  std::vector<SimMoment> moments;
  const auto add_if = [&](bool has_happened, SimMoment moment) {
    if (has_happened) moments.push_back(moment);
  };
  const bool is_leader = now.leads_in != 0;
  const bool has_won = now.leads_in > before.leads_in;
  add_if(before.leads_in != 0 && now.leads_in != before.leads_in, kStepDown);
  add_if(now.stands_in > before.stands_in, kCandidacy);
  add_if(has_won, kElection);
  add_if(has_won && has_rival(server), kSecondLeader);
  add_if(is_leader && now.last_index > before.last_index, kAppend);
  add_if(is_leader && now.configuration > before.configuration, kMemberChange);
  add_if(is_leader && now.commit_index > before.commit_index, kCommit);
  add_if(now.is_transferring && !before.is_transferring, kTransfer);
  add_if(!is_leader &&
             now.stored > std::max<Index>(before.stored, committed_.size()),
         kPartialReplication);
  add_if(now.overwrites > before.overwrites, kOverwrite);
  add_if(now.installs > before.installs, kSnapshotInstalled);
  return moments;
}

std::optional<SimMoment> MomentFinder::of_sending(const SimServer& server,
                                                  const Letter& letter) {
#if RAFT_HAS_SNAPSHOTS
  if (std::holds_alternative<InstallSnapshot>(letter.message)) {
    return SimMoment::kSnapshotSent;
  }
#endif
#if RAFT_HAS_ELECTIONS
  if (std::holds_alternative<ReadIndex>(letter.message))
    return SimMoment::kReadIndex;
  if (const auto* args = std::get_if<AppendEntries>(&letter.message)) {
    const auto before =
        std::exchange(read_rounds_[server.id()], args->read_round);
    if (args->read_round > before) return SimMoment::kReadRound;
  }
#endif
  // A granted pre-vote looks like a vote, but is not in the sender's ballot.
  const Claims claims = claims_in(letter.message, letter.to);
  const bool is_vote =
      claims.vote == letter.to && server.is_running() &&
      ballot_of(server.node()) == Ballot{claims.term, letter.to};
  if (is_vote) return SimMoment::kVote;
  return std::nullopt;
}

MomentFinder::State MomentFinder::state_of(const SimServer& server) {
  const RaftNode& node = server.node();
  State state{.crashes = server.crashes(),
              .leads_in = leads(server) ? node.current_term() : 0,
              .last_index = node.log().last_index(),
              .commit_index = node.commit_index(),
              .stored = server.durable().entries.size(),
              .overwrites = server.overwrites(),
              .installs = server.installs()};
#if RAFT_HAS_ELECTIONS
  if (node.role() == Role::kCandidate) state.stands_in = node.current_term();
#endif
#if RAFT_HAS_MEMBERS
  state.configuration = node.log().configuration().index;
  state.is_transferring = leads(server) && node.is_transferring();
#endif
  return state;
}

bool MomentFinder::has_rival(const SimServer& leader) const {
  return std::ranges::any_of(servers_, [&](const SimServer& other) {
    return other.id() != leader.id() && leads(other);
  });
}

}  // namespace raft
