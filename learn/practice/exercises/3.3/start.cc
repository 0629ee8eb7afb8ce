void RaftNode::store(const std::vector<Entry>& entries) {
  // Deletes the entry at `first` and all after it, and keeps the disk's books.
  const auto delete_from = [&](Index first) {
    CHECK(first > commit_index_);  // A committed entry is never deleted.
    log_.truncate_from(first);
    taken_index_ = std::min(taken_index_, log_.last_index());
    durable_index_ = std::min(durable_index_, log_.last_index());
  };

  // The leader is always right: make room for its entries.
  if (!entries.empty() && entries.front().index <= log_.last_index()) {
    delete_from(entries.front().index);
  }
  for (const Entry& entry : entries) append(entry);
}
