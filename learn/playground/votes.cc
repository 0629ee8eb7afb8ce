// Reads votes from messages, and explains refusals: see votes.h.
#include "learn/playground/votes.h"

#include "learn/playground/english.h"

namespace raft::playground {

bool is_identity_check([[maybe_unused]] const Letter& letter) {
#if RAFT_HAS_MEMBERS
  // The guard detects two processes that run as one node. A voter that suspects
  // this sends a pre-vote to the candidate's address, which only asks "Are you
  // the process `suspect`?". In messages about real votes, `suspect` is 0.
  return letter.guard.suspect != 0;
#else
  return false;
#endif
}

#if RAFT_HAS_ELECTIONS

std::optional<VoteRequest> vote_request_in(const Letter& letter) {
  const auto* args = std::get_if<RequestVote>(&letter.message);
  if (args == nullptr || is_identity_check(letter)) return std::nullopt;
  VoteRequest request{
      .term = args->term,
      .last = {.index = args->last_log_index, .term = args->last_log_term}};
#if RAFT_HAS_PRE_VOTE
  request.is_pre_vote = args->pre_vote;
  request.heeds_leader = request.is_pre_vote;
#endif
#if RAFT_HAS_MEMBERS
  // A voter that hears its leader refuses, unless that leader is handing over.
  request.heeds_leader = !args->leadership_transfer;
#endif
  return request;
}

std::optional<bool> is_granted_in(const Letter& letter) {
  const auto* result = std::get_if<RequestVoteResult>(&letter.message);
  if (result == nullptr || is_identity_check(letter)) return std::nullopt;
  return result->vote_granted;
}

bool is_candidate(const RaftNode& node) {
  return node.role() == Role::kCandidate;
}

#else

std::optional<VoteRequest> vote_request_in(const Letter&) {
  return std::nullopt;
}

std::optional<bool> is_granted_in(const Letter&) {
  return std::nullopt;
}

bool is_candidate(const RaftNode&) {
  return false;
}

#endif

// The reasons are in the order in which a voter checks them.
std::string objection_to(const VoteRequest& request,
                         NodeId candidate,
                         const RaftNode& voter,
                         bool hears_leader) {
  if (request.heeds_leader) {
    if (voter.role() == Role::kLeader) return "it still leads";
    if (hears_leader) return "it still hears its leader";
  }
  const auto [term, vote] = ballot_of(voter);
  if (term > request.term) return "it is already in term " + text_of(term);
  const bool has_voted = term == request.term && !request.is_pre_vote &&
                         vote != kNoNode && vote != candidate;
  if (has_voted) return "in this term, it has voted for " + named({vote});
  const Index last_index = voter.log().last_index();
  const Term last_term = voter.log().term_at(last_index);
  if (last_term > request.last.term) {
    return "its log ends in a later term (" + text_of(last_term) + " > " +
           text_of(request.last.term) + ")";
  }
  if (last_term == request.last.term && last_index > request.last.index) {
    return "same last term, longer log (" + text_of(last_index) + " > " +
           text_of(request.last.index) + ")";
  }
  return "";
}

}  // namespace raft::playground
