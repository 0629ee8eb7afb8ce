// How the suites of the core get past pre-votes (diss. §9.6). Most suites ask
// what happens in an election, so their candidates get all pre-votes at once.
//
// A stage with RAFT_HAS_PRE_VOTE marks such a request by RequestVote::pre_vote.
#pragma once

#include <vector>

#include "common/check.h"
#include "raft/raft_node.h"

namespace raft {

inline bool is_pre_vote([[maybe_unused]] const RequestVote& args) {
#if RAFT_HAS_PRE_VOTE
  return args.pre_vote;
#else
  return false;
#endif
}

inline bool is_pre_vote_request(const Envelope& envelope) {
  const auto* args = std::get_if<RequestVote>(&envelope.message);
  return args != nullptr && is_pre_vote(*args);
}

// Grants the pre-vote that `sender` asks for. Returns false if `request` is any
// other message.
inline bool grant_pre_vote(RaftNode& sender, const Envelope& request) {
  if (!is_pre_vote_request(request)) return false;
  const Term term = std::get<RequestVote>(request.message).term;
  sender.receive(
      {.from = request.to,
       .to = request.from,
       .message = RequestVoteResult{.term = term, .vote_granted = true}});
  return true;
}

// Takes the node's Output, ends its write, and returns its messages.
inline std::vector<Envelope> take_requests(RaftNode& node) {
  const Output output = node.take_output();
  if (output.write) node.written();
  return output.write ? output.write->messages : output.messages;
}

// Grants the node all pre-votes, which makes it a candidate.
// REQUIRES: the node's next Output asks for pre-votes.
inline void make_candidate(RaftNode& node) {
  for (const Envelope& request : take_requests(node)) {
    grant_pre_vote(node, request);
  }
  CHECK(node.role() == Role::kCandidate);
}

}  // namespace raft
