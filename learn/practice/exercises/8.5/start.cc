bool RaftNode::continue_catch_up() {
  for (const NodeAddress& server : non_voting_) {
    if (match_index(server.id) < change_->round_end) return false;
  }
  return can_decide();
}
