void RaftNode::handle(NodeId, const ReadIndexResult& result) {
  pending_read_index_ = 0;
  reads_.confirm(kInRequest, result.read_index);
}
