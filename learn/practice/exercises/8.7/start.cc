void RaftNode::release_informed() {
  set_non_voting({});
}
