void RaftNode::count_votes() {
  votes_.insert(options_.id);
  if (quorum_.is_majority(votes_)) become_leader();
}

void RaftNode::handle(NodeId from, const RequestVoteResult& result) {
  if (!result.vote_granted) return;
  votes_.insert(from);
  count_votes();
}
