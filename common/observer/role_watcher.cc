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
  old_role_ = node.role();
  old_term_ = node.current_term();
  old_leader_ = node.leader();
  old_vote_ = node.voted_for();
  cause_ = cause_in(input);
  sender_ = input.envelope ? input.envelope->from : kNoNode;

  silence_.note(node, input);
  if (input.is_tick) ++ticks_since_campaign_;
  if (input.is_tick && old_role_ == Role::kLeader) note_active_nodes(node);
  const auto* result = input.message<RequestVoteResult>();
  const bool is_yes =
      result && result->vote_granted && result->term >= old_term_;
  if (is_yes && !pre_voters_.empty()) pre_voters_.push_back(sender_);
}

void RoleWatcher::after(const ObservedNode& node, Decisions& decisions) {
  const Term term = node.current_term();
  const bool has_new_leader =
      node.leader() != old_leader_ && node.leader() != kNoNode;
  const bool learns_of_term = term != old_term_ || has_new_leader;

  find_step_down(node, decisions);
  if (learns_of_term) {
    decisions.push_back(
        decision::LearnsOfTerm{.term = term, .leader = node.leader()});
  }
  find_campaign(node, decisions);
  if (node.role() == Role::kLeader && old_role_ != Role::kLeader) {
    decisions.push_back(decision::Wins{
        .term = term, .voters = {node.votes().begin(), node.votes().end()}});
  }
  if (learns_of_term) pre_voters_.clear();
}

void RoleWatcher::find_step_down(const ObservedNode& node,
                                 Decisions& decisions) const {
  if (node.role() != Role::kFollower) return;
  const bool was_leader = old_role_ == Role::kLeader;
  // A candidate that asks for pre-votes tries again, and does not give up.
  const bool gives_up =
      old_role_ == Role::kCandidate && !has_asked_for_pre_votes(node);
  if (!was_leader && !gives_up) return;
  decisions.push_back(StepsDown{.term = old_term_,
                                .was_leader = was_leader,
                                .reason = why_it_steps_down(node),
                                .sender = sender_,
                                .new_term = node.current_term()});
}

void RoleWatcher::find_campaign(const ObservedNode& node,
                                Decisions& decisions) {
  const NodeId self = node.options().id;
  const Term term = node.current_term();
  const bool has_new_vote = term != old_term_ || node.voted_for() != old_vote_;
  const bool becomes_candidate = has_new_vote && node.voted_for() == self;
  if (!becomes_candidate && !has_asked_for_pre_votes(node)) return;
  decisions.push_back(Campaigns{.term = becomes_candidate ? term : term + 1,
                                .is_pre_vote = !becomes_candidate,
                                .reason = why_it_campaigns(node),
                                .leader = old_leader_});
  ticks_since_campaign_ = 0;
  if (!becomes_candidate) pre_voters_ = {self};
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

bool RoleWatcher::has_campaign_timed_out(const ObservedNode& node) const {
  return ticks_since_campaign_ >= node.options().election_ticks_min;
}

Campaigns::Reason RoleWatcher::why_it_campaigns(
    const ObservedNode& node) const {
  if (cause_ == Cause::kTimeoutNow && sender_ == old_leader_) {
    return Campaigns::kAskedToTakeOver;
  }
  if (cause_ == Cause::kVoteResult && is_majority(node, pre_voters_)) {
    return Campaigns::kPreVoteWon;
  }
  const bool has_timed_out = cause_ == Cause::kTimer &&
                             old_role_ != Role::kLeader &&
                             silence_.lasts_an_election_timeout(node);
  if (!has_timed_out) return Campaigns::kUnknown;
  if (has_campaign_timed_out(node)) {
    if (old_role_ == Role::kCandidate) return Campaigns::kElectionTimedOut;
    if (!pre_voters_.empty()) return Campaigns::kPreVoteTimedOut;
  }
  return old_leader_ == kNoNode ? Campaigns::kNoLeader
                                : Campaigns::kSilentLeader;
}

StepsDown::Reason RoleWatcher::why_it_steps_down(
    const ObservedNode& node) const {
  if (sender_ != kNoNode) {
    if (node.current_term() > old_term_) return StepsDown::kLaterTerm;
    if (node.leader() == sender_) return StepsDown::kOtherWinner;
  }
  if (cause_ == Cause::kTimer) {
    if (old_role_ == Role::kCandidate && has_campaign_timed_out(node)) {
      return StepsDown::kElectionTimedOut;
    }
    if (old_role_ == Role::kLeader && !is_majority(node, active_nodes_)) {
      return StepsDown::kNoQuorum;
    }
  }
#if RAFT_HAS_MEMBERS
  if (node.is_outside()) return StepsDown::kRemoved;
#endif
  return StepsDown::kUnknown;
}

}  // namespace raft
