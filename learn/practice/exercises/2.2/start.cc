void RaftNode::commit_if_acked_by_majority(Index index) {
  practice::not_written_yet();
}
