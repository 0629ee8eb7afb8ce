void RaftNode::advance_commit_index() {
  practice::not_written_yet();
}
