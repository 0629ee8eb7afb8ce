void RaftNode::become_candidate() {
  ++hard_state_.current_term;
  role_ = Role::kCandidate;
  set_leader(kNoNode);
  reset_election_timer();
  for (NodeId member : options_.members) {
    if (member == options_.id) continue;
    send(member,
         RequestVote{.term = hard_state_.current_term,
                     .candidate_id = options_.id});
  }
}
