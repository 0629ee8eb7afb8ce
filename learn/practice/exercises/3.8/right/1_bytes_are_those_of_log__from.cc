// the bytes are those of log_.from()
std::vector<Entry> RaftNode::take_committed() {
  std::vector<Entry> entries =
      log_.from(last_applied_ + 1, options_.apply_bytes_max);
  while (!entries.empty() && entries.back().index > commit_index_) {
    entries.pop_back();
  }
  last_applied_ += entries.size();
  return entries;
}
