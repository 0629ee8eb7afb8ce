void RaftNode::become_follower(Term term, NodeId leader) {
  // Only a leader can serve the reads that wait here.
  if (is_leader()) fail(reads_.take_unconfirmed());
  hard_state_.current_term = term;
  hard_state_.voted_for = kNoNode;
  role_ = Role::kFollower;
  set_leader(leader);
  reset_election_timer();
}
