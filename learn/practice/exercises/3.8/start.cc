std::vector<Entry> RaftNode::take_committed() {
  return {};
}
