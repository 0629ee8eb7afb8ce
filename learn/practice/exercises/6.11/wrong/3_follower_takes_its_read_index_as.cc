// a follower takes its read index as committed
void RaftNode::start_read_round() {
  if (!reads_.has_waiting()) return;
  reads_.start(++read_round_, std::max(commit_index_, first_own_index_));
}
