// Implements the class Follower of hunt.h: a single Raft node, to which a
// learner's test sends requests that it makes up.
#include <optional>

#include "learn/hunts/nodes.h"
#include "learn/hunts/observer.h"

namespace raft::hunt {
namespace {

constexpr NodeId kFollowerId = 1;
constexpr NodeId kClusterSize = 5;

// These two functions explain which response Figure 2 demands, so that the
// learner sees why a test is not valid. `follower` is the node's state before
// the request. The text continues the words "The last request ".
std::string reason_for(const NodeState& follower, const RequestVote& args) {
  const bool is_new_term = args.term > follower.current_term;
  const Term last_term = follower.log.empty() ? 0 : follower.log.back();
  if (!is_new_term && follower.voted_for != kNoNode &&
      follower.voted_for != args.candidate_id) {
    return "must be refused: node 1 has voted for another in this term.";
  }
  if (std::pair(args.last_log_term, args.last_log_index) <
      std::pair(last_term, Index{follower.log.size()})) {
    return "must be refused: the candidate's log is less up-to-date.";
  }
  return std::string("deserves the vote: ") +
         (is_new_term ? "a later term starts without a vote"
                      : "node 1 has voted for no other in this term") +
         ", and the candidate's log is at least as up-to-date.";
}

std::string reason_for(const NodeState& follower, const AppendEntries& args) {
  const Index prev = args.prev_log_index;
  if (prev > follower.log.size()) {
    return "must be refused: node 1 has no entry at prevLogIndex.";
  }
  return (prev == 0 ? 0 : follower.log[prev - 1]) == args.prev_log_term
             ? "passes steps 1 and 2: its term is not lower, and the entry at "
               "prevLogIndex has prevLogTerm. Steps 3 to 5 then decide node "
               "1's log and its commit index."
             : "must be refused: the term at prevLogIndex is not prevLogTerm.";
}

// Delivers the request to the follower, and returns the field `approval` of its
// response. Returns false if the follower has not responded yet.
template <typename Response>
bool is_request_approved(Nodes& nodes,
                         NodeId from,
                         const auto& request,
                         bool Response::*approval) {
  require(kFollowerId < from && from <= kClusterSize,
          "The follower is node 1: a request comes from node 2, 3, 4 or 5.");
  const NodeState follower = nodes.state(kFollowerId);
  nodes.remark = "The last request " +
                 (request.term < follower.current_term
                      ? "must be refused: its term is lower than node 1's."
                      : reason_for(follower, request)) +
                 "\n";
  nodes.arrive({.from = from, .to = kFollowerId, .message = request});
  std::optional<bool> is_approved;
  for (const Envelope& sent : std::exchange(nodes.waiting, {})) {
    const auto* response = std::get_if<Response>(&sent.message);
    if (response != nullptr) is_approved = response->*approval;
  }
  if (!is_approved.has_value()) {
    nodes.remark +=
        "But node 1 has not responded yet: it waits for its disk.\n";
  }
  return observed(is_approved.value_or(false), new_moment());
}

}  // namespace

// The last argument makes a failed test print only the follower.
Follower::Follower(const Start& start)
    : nodes_(std::make_shared<Nodes>(kClusterSize, start, kFollowerId)) {}

bool Follower::grants(const RequestVote& request) {
  return is_request_approved(
      *nodes_, request.candidate_id, request, &RequestVoteResult::vote_granted);
}

bool Follower::accepts(const Append& request) {
  const AppendEntries args{
      .term = request.term,
      .leader_id = request.leader_id,
      .prev_log_index = request.prev_log_index,
      .prev_log_term = request.prev_log_term,
      .entries = entries_of(request.prev_log_index + 1, request.entries),
      .leader_commit = request.leader_commit};
  return is_request_approved(
      *nodes_, args.leader_id, args, &AppendEntriesResult::success);
}

void Follower::hold_disk() {
  nodes_->hold_disk(kFollowerId);
}

void Follower::restart() {
  nodes_->restart(kFollowerId);
}

NodeState Follower::state() const {
  return observed(nodes_->state(kFollowerId), nodes_->moment);
}

}  // namespace raft::hunt
