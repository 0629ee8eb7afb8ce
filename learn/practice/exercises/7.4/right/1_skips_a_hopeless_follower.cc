// a follower that needs the snapshot anyway gets no entries
void RaftNode::compact(Index index, std::size_t kept_bytes_max) {
  if (snapshot_.index >= index) return;
  snapshot_ = EntryId{index, log_.term_at(index)};
  const Index floor = std::min(index + 1, log_.first_within(kept_bytes_max));
  std::vector<Index> wishes = {
      index + 1, std::max(floor, log_.first_within(options_.kept_bytes_min))};
  for (const auto& [peer, progress] : progress_) {
    // Half of what a follower lacks is of no use to it.
    const Index needed = progress.previous_entry(log_).index + 1;
    if (needed >= floor) wishes.push_back(needed);
  }
  log_.forget_before(std::ranges::min(wishes));
}
