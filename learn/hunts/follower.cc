// The Follower of hunt.h.
#include "learn/hunts/nodes.h"
#include "learn/hunts/observer.h"

namespace raft::hunt {
namespace {

constexpr NodeId kFollowerId = 1;
constexpr NodeId kFollowersCluster = 5;

// Whether the response, if one has left the node, has the field `yes` set.
template <typename Response>
bool says_yes(Nodes& nodes,
              NodeId from,
              const Message& request,
              bool Response::*yes) {
  require(kFollowerId < from && from <= kFollowersCluster,
          "The follower is node 1: a request comes from node 2, 3, 4 or 5.");
  nodes.arrive({.from = from, .to = kFollowerId, .message = request});
  bool is_yes = false;
  for (const Envelope& sent : std::exchange(nodes.waiting, {})) {
    const auto* response = std::get_if<Response>(&sent.message);
    if (response != nullptr) is_yes = response->*yes;
  }
  return observed(is_yes, new_moment());
}

}  // namespace

Follower::Follower(const Start& start)
    : nodes_(std::make_shared<Nodes>(kFollowersCluster, start, kFollowerId)) {}

bool Follower::grants(const RequestVote& request) {
  return says_yes(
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
  return says_yes(*nodes_, args.leader_id, args, &AppendEntriesResult::success);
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
