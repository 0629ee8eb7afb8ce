#include "common/observer/vote_watcher.h"

namespace raft {
namespace {

using decision::Votes;

// See RaftNode::receive().
bool is_damaged(const RequestVote& request, const Votes& vote) {
  constexpr Term kTermStepMax = Term{1} << 32;
  return request.candidate_id != vote.candidate ||
         request.term > vote.own_term + kTermStepMax;
}

// True if a node that has a leader may refuse the request for that reason.
bool yields_to_leader([[maybe_unused]] const RequestVote& request) {
#if RAFT_HAS_MEMBERS
  return !request.leadership_transfer;
#elif RAFT_HAS_PRE_VOTE
  return request.pre_vote;
#else
  return false;
#endif
}

// Returns kNone if there is no guard, or if it has let the request pass.
// guard/raft_guard.h explains its checks, and raft_duplicate_id.cc its probes.
Votes::Obstacle why_guard_refuses([[maybe_unused]] const ObservedNode& node) {
#if RAFT_HAS_GUARD
  if (!node.sent_by_guard<RequestVoteResult>()) return Votes::kNone;
  switch (node.guard().last_refusal()) {
    case Objection::Kind::kOtherCluster:
      return Votes::kOtherOrigin;
    case Objection::Kind::kOwnDataLost:
      return Votes::kOwnDataLost;
    case Objection::Kind::kDuplicateId:
      // The guard sends a probe, unless an earlier one has found a copy.
      return node.sent_by_guard<RequestVote>() ? Votes::kUncheckedAddress
                                               : Votes::kOtherProcess;
    case Objection::Kind::kSendersDataLost:
      return Votes::kCandidatesDataLost;
  }
#endif
  return Votes::kNone;
}

}  // namespace

void VoteWatcher::before(const ObservedNode& node, const NodeInput& input) {
  silence_.note(node, input);
  request_.reset();
  const auto* request = input.message<RequestVote>();
  if (request == nullptr) return;
#if RAFT_HAS_GUARD
  // A guard's probe has the form of a RequestVote, but asks for no vote.
  if (input.envelope->guard.suspect != 0) return;
#endif
  request_ = *request;
  vote_ = {.candidate = input.envelope->from,
           .term = request->term,
           .candidates_log = {.term = request->last_log_term,
                              .index = request->last_log_index},
           .own_term = node.current_term(),
           .own_log = {.term = node.log().last_term(),
                       .index = node.log().last_index()},
           .leader = node.leader()};
#if RAFT_HAS_PRE_VOTE
  // A pre-vote is about the term that the candidate would begin.
  vote_.is_pre_vote = request->pre_vote;
  if (request->pre_vote) ++vote_.term;
#endif
  if (vote_.term == vote_.own_term) vote_.earlier_vote = node.voted_for();
}

void VoteWatcher::after(const ObservedNode& node, Decisions& decisions) {
  if (!request_) return;
  const auto* result = node.sent<RequestVoteResult>();
  if (result == nullptr) {
    vote_.obstacle = why_guard_refuses(node);
    if (vote_.obstacle == Votes::kNone) return;  // nobody has responded
  } else if (result->vote_granted) {
    vote_.obstacle = obstacle_of_figure_2();
    vote_.is_granted = true;
    vote_.is_recorded = node.voted_for() == vote_.candidate;
  } else {
    vote_.obstacle = why_raft_refuses(node);
  }
  decisions.push_back(vote_);
}

Votes::Obstacle VoteWatcher::why_raft_refuses(const ObservedNode& node) const {
  if (is_damaged(*request_, vote_)) return Votes::kDamagedRequest;
  const Obstacle obstacle = obstacle_of_figure_2();
  if (obstacle != Votes::kNone) return obstacle;
#if RAFT_HAS_MEMBERS
  const RaftLog& log = node.log();
  if (log.last_index() == 0 && log.configuration().members.empty()) {
    return Votes::kNotJoined;
  }
#endif
  if (node.leader() == kNoNode || !yields_to_leader(*request_)) {
    return Votes::kNone;
  }
  if (node.role() == Role::kLeader) return Votes::kLeads;
  return silence_.lasts_an_election_timeout(node) ? Votes::kFollowsLeader
                                                  : Votes::kHearsLeader;
}

Votes::Obstacle VoteWatcher::obstacle_of_figure_2() const {
  if (request_->term < vote_.own_term) return Votes::kOlderTerm;
  if (vote_.earlier_vote != kNoNode && vote_.earlier_vote != vote_.candidate) {
    return Votes::kEarlierVote;
  }
  if (vote_.candidates_log < vote_.own_log) return Votes::kOlderLog;
  return Votes::kNone;
}

}  // namespace raft
