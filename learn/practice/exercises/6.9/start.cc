void RaftNode::advance_commit_index() {
  // How far each node has stored this leader's log.
  std::map<NodeId, Index> match_index = {{options_.id, durable_index_}};
  for (const auto& [peer, progress] : progress_) {
    match_index[peer] = progress.match_index;
  }
  // A majority has all entries up to this one.
  const Index n = quorum_.reached_by_majority(match_index);
  commit_to(n);
}
