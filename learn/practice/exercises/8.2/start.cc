void RaftLog::append(const Entry& entry) {
  CHECK(entry.index == last_index() + 1);
  CHECK(entry.term >= last_term());
  CHECK(entry.command.size() <= kCommandBytesMax);
  if (runs_.back().term != entry.term) {
    runs_.push_back({.first = entry.index, .term = entry.term});
  }
  if (blocks_.empty() || blocks_.back().commands.size() >= kBlockBytes) {
    blocks_.push_back({.first = entry.index});
  }
  Block& block = blocks_.back();
  block.commands += entry.command;
  block.ends.push_back(static_cast<std::uint32_t>(block.commands.size()));
  block.types.push_back(entry.type);
  if (block.commands.size() < kBlockBytes) return;
  // The block is full, so it gives back the room that it kept for growth.
  block.commands.shrink_to_fit();
  block.ends.shrink_to_fit();
  block.types.shrink_to_fit();
}
