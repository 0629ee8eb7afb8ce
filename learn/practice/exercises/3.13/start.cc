void RaftNode::handle(NodeId from, const AppendEntries& args) {
  practice::not_written_yet();
}

void RaftNode::store(const std::vector<Entry>& entries) {
  practice::not_written_yet();
}
