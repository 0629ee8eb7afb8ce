void RaftNode::start_read_round() {
  if (!reads_.has_waiting()) return;
  reads_.start(++read_round_, commit_index_);
}
