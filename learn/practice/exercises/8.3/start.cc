void RaftLog::truncate_from(Index first) {
  CHECK(first_index() <= first);
  CHECK(first <= last_index());
  while (runs_.back().first >= first) runs_.pop_back();
  while (!blocks_.empty() && blocks_.back().first >= first) blocks_.pop_back();
  if (blocks_.empty()) return;
  // The last block may have held `first`, too. It keeps the entries before.
  Block& block = blocks_.back();
  block.ends.resize(first - block.first);
  block.types.resize(first - block.first);
  block.commands.resize(block.ends.back());
}
