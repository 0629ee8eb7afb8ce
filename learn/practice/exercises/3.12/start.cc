void Storage::append(const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    // With room for this write's marker, and for one that an idle server adds.
    const std::size_t bytes = entry_bytes(entry) + 2 * marker_bytes();
    // The next file has room for at least `bytes`. This moves end_.
    if (end_.offset + bytes > file_->size()) start_file(end_.file + 1, bytes);
    std::string records;
    append_entry(records, end_, entry);
    write_with_marker(std::move(records));  // at end_, which moves on
    file_->sync();
    synced_ = end_;  // Everything before it is durable.
  }
}
