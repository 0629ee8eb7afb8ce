// a dead follower holds up no read (§8)
void RaftNode::confirm_reads() {
  std::set<NodeId> loyal = {options_.id};
  std::uint64_t round = read_round_;
  for (const auto& [peer, progress] : progress_) {
    if (progress.acked_read_round == 0) continue;
    loyal.insert(peer);
    round = std::min(round, progress.acked_read_round);
  }
  if (quorum_.is_majority(loyal)) reads_.confirm(round);
}
