void RaftNode::become_candidate() {
  practice::not_written_yet();
}

void RaftNode::count_votes() {
  practice::not_written_yet();
}

void RaftNode::handle(NodeId from, const RequestVoteResult& result) {
  practice::not_written_yet();
}
