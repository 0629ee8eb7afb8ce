bool RaftNode::must_reject(const RequestVote& args) const {
  // A server that has not joined.
  if (log_.last_index() == 0 && log_.configuration().members.empty()) {
    return true;
  }
  return leader_ != kNoNode;
}
