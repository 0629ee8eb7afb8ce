void RaftLog::forget_before(Index first) {
  runs_.front().first = first - 1;
  // A block of entries goes with its last one.
  std::erase_if(blocks_, [&](const Block& block) {
    return block.first + block.ends.size() <= first;
  });
}
