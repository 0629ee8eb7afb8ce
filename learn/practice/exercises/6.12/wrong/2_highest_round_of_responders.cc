// each round needs a majority of its own (§8)
void RaftNode::confirm_reads() {
  std::set<NodeId> loyal = {options_.id};
  std::uint64_t round = progress_.empty() ? read_round_ : 0;
  for (const auto& [peer, progress] : progress_) {
    if (progress.acked_read_round == 0) continue;
    loyal.insert(peer);
    round = std::max(round, progress.acked_read_round);
  }
  if (quorum_.is_majority(loyal)) reads_.confirm(round);
}
