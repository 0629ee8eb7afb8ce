void Storage::compact(const Compaction& compaction,
                      const std::optional<HardState>& hard_state,
                      const std::vector<Entry>& entries) {
  const std::uint64_t number = end_.file + 1;
  for (const std::string& name : directory_->list()) {
    if (is_obsolete(name, file_name(number), compaction)) {
      directory_->remove(name);
    }
  }
  base_ = compaction.base;
  synced_ = {.file = number, .offset = 0};  // No older file counts.
  start_file(number, marker_bytes(), entries);
}
