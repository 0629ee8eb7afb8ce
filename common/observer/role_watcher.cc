#include "common/observer/role_watcher.h"

namespace raft {
namespace {

using decision::Campaigns;
using decision::StepsDown;

bool has_asked_for_pre_votes([[maybe_unused]] const ObservedNode& node) {
#if RAFT_HAS_PRE_VOTE
  const auto* request = node.sent<RequestVote>();
  return request != nullptr && request->pre_vote;
#else
  return false;
#endif
}

bool is_majority(const ObservedNode& node, const std::vector<NodeId>& ids) {
#if RAFT_HAS_MEMBERS
  const Quorum quorum = node.log().configuration().quorum();
#else
  const Quorum quorum(node.options().members);
#endif
  return quorum.is_majority({ids.begin(), ids.end()});
}

}  // namespace

void RoleWatcher::before(const ObservedNode& node, const NodeInput& input) {
  role_ = node.role();
  term_ = node.current_term();
  leader_ = node.leader();
  cause_ = cause_in(input);
  sender_ = input.envelope ? input.envelope->from : kNoNode;
  if (input.is_tick && role_ == Role::kLeader) note_active_nodes(node);
}

void RoleWatcher::after(const ObservedNode& node, Decisions& decisions) {
  const Term term = node.current_term();
  const bool is_new_term = term != term_;
  const bool has_new_leader =
      node.leader() != leader_ && node.leader() != kNoNode;
  const bool stands = is_new_term && node.voted_for() == node.options().id;
  const bool asks_for_pre_votes = has_asked_for_pre_votes(node);
  const bool was_leader = role_ == Role::kLeader;
  // A candidate that asks for pre-votes tries again, and does not give up.
  const bool may_give_up = role_ == Role::kCandidate && !asks_for_pre_votes;

  if (node.role() == Role::kFollower && (was_leader || may_give_up)) {
    decisions.push_back(StepsDown{.term = term_,
                                  .was_leader = was_leader,
                                  .reason = why_it_steps_down(node),
                                  .sender = sender_,
                                  .new_term = term});
  }
  if (is_new_term || has_new_leader) {
    decisions.push_back(
        decision::LearnsOfTerm{.term = term, .leader = node.leader()});
  }
  if (stands || asks_for_pre_votes) {
    decisions.push_back(Campaigns{.term = stands ? term : term + 1,
                                  .is_pre_vote = !stands,
                                  .reason = why_it_campaigns(),
                                  .leader = leader_});
  }
  if (node.role() == Role::kLeader && !was_leader) {
    decisions.push_back(decision::Wins{
        .term = term, .voters = {node.votes().begin(), node.votes().end()}});
  }

  if (asks_for_pre_votes) awaits_pre_votes_ = true;
  if (is_new_term || has_new_leader) awaits_pre_votes_ = false;
}

RoleWatcher::Cause RoleWatcher::cause_in(const NodeInput& input) {
  if (input.is_tick) return Cause::kTimer;
  if (input.message<RequestVoteResult>()) return Cause::kVoteResult;
#if RAFT_HAS_MEMBERS
  if (input.message<TimeoutNow>()) return Cause::kTimeoutNow;
#endif
  return Cause::kOther;
}

// A leader that steps down forgets who has responded. So this runs before the
// tick, and counts that tick already.
void RoleWatcher::note_active_nodes(const ObservedNode& leader) {
  active_nodes_ = {leader.options().id};
  for (const auto& [peer, progress] : leader.progress()) {
    const auto silent_ticks = progress.ticks_since_response + 1;
    if (silent_ticks <= leader.options().election_ticks_max) {
      active_nodes_.push_back(peer);
    }
  }
}

Campaigns::Reason RoleWatcher::why_it_campaigns() const {
  if (cause_ == Cause::kTimeoutNow && sender_ == leader_) {
    return Campaigns::kAskedToTakeOver;
  }
  if (cause_ == Cause::kVoteResult && awaits_pre_votes_) {
    return Campaigns::kPreVoteWon;
  }
  if (cause_ != Cause::kTimer || role_ == Role::kLeader) {
    return Campaigns::kUnknown;
  }
  if (role_ == Role::kCandidate) return Campaigns::kElectionTimedOut;
  if (awaits_pre_votes_) return Campaigns::kPreVoteTimedOut;
  return leader_ == kNoNode ? Campaigns::kNoLeader : Campaigns::kSilentLeader;
}

StepsDown::Reason RoleWatcher::why_it_steps_down(
    const ObservedNode& node) const {
  if (sender_ != kNoNode) {
    if (node.current_term() > term_) return StepsDown::kLaterTerm;
    if (node.leader() == sender_) return StepsDown::kOtherWinner;
  }
  if (cause_ == Cause::kTimer) {
    if (role_ == Role::kCandidate) return StepsDown::kElectionTimedOut;
    if (!is_majority(node, active_nodes_)) return StepsDown::kNoQuorum;
  }
#if RAFT_HAS_MEMBERS
  if (node.is_outside()) return StepsDown::kRemoved;
#endif
  return StepsDown::kUnknown;
}

}  // namespace raft
