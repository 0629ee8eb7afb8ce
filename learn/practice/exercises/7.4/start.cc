void RaftNode::compact(Index index, std::size_t kept_bytes_max) {
  snapshot_ = {.index = index, .term = log_.term_at(index)};
  log_.forget_before(index + 1);  // The first entry that stays.
}
