void RaftNode::handle(NodeId from, const TimeoutNow& args) {
  become_candidate(true);
  reject(from, args);
}
