void RaftNode::reset_election_timer() {
  ticks_left_ = options_.election_ticks_min;
}
