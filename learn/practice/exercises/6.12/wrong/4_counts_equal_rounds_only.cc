// a later round also counts for the earlier ones
void RaftNode::confirm_reads() {
  for (std::uint64_t round = read_round_; round > 0; --round) {
    std::set<NodeId> loyal = {options_.id};
    for (const auto& [peer, progress] : progress_) {
      if (progress.acked_read_round == round) loyal.insert(peer);
    }
    if (quorum_.is_majority(loyal)) return reads_.confirm(round);
  }
}
