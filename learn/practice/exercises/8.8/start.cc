bool RaftNode::is_outside() const {
  return !log_.configuration().contains(options_.id);
}
