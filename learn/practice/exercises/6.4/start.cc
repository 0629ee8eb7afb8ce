void RaftNode::handle(NodeId from, const RequestVote& args) {
  const bool is_granted =
      log_.is_up_to_date(args.last_log_index, args.last_log_term);
  reset_election_timer();
  send(from,
       RequestVoteResult{.term = hard_state_.current_term,
                         .vote_granted = is_granted});
}
