void RaftNode::confirm_reads() {
  std::set<NodeId> loyal = {options_.id};
  for (const auto& [peer, progress] : progress_) {
    if (progress.acked_read_round == read_round_) loyal.insert(peer);
  }
  if (quorum_.is_majority(loyal)) reads_.confirm(read_round_);
}
