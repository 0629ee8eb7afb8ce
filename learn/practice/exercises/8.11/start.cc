bool RaftNode::has_active_quorum() const {
  std::size_t active = 1;
  for (const auto& [peer, progress] : progress_) {
    if (progress.ticks_since_response <= options_.election_ticks_max) ++active;
  }
  return 2 * active > progress_.size() + 1;
}
