void RaftNode::become_pre_candidate() {
  reset_election_timer();
  role_ = is_outside() ? Role::kFollower : Role::kPreCandidate;
  if (is_outside()) return;
  request_votes({.pre_vote = true});
}
