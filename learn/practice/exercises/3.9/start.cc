void RaftNode::tick() {
  practice::not_written_yet();
}
