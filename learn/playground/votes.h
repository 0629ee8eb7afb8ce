// Reads vote requests and their results from messages, in the same way for all
// stages, so that the playground can describe elections. A stage without
// elections has no such messages.
#pragma once

#include <optional>
#include <string>

#include "tests/sim/server/sim_core.h"

namespace raft::playground {

struct VoteRequest {
  Term term = 0;
  EntryId last = {};  // of the candidate's log
  bool is_pre_vote = false;
  // Whether a voter that still hears from its leader refuses this request (§6).
  bool heeds_leader = false;
};

// These return std::nullopt if the letter is another kind of message.
std::optional<VoteRequest> vote_request_in(const Letter& letter);
std::optional<bool> is_granted_in(const Letter& letter);

// Returns true for the request and the response with which a voter checks that
// a candidate's process really runs at the member's address. That check detects
// two processes with the same node id. Both messages look like a pre-vote, but
// the two functions above ignore them.
bool is_identity_check(const Letter& letter);

bool is_candidate(const RaftNode& node);  // false for a pre-candidate

// Returns a reason for `voter` to refuse the request in its current state, such
// as "it is already in term 3". Returns "" if there is none, although a
// learner's faulty function may still refuse. `hears_leader` says whether the
// voter has recently heard from a leader.
std::string objection_to(const VoteRequest& request,
                         NodeId candidate,
                         const RaftNode& voter,
                         bool hears_leader);

}  // namespace raft::playground
