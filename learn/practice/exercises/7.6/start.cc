bool Progress::needs_snapshot(const RaftLog& log) const {
  return false;
}

EntryId Progress::previous_entry(const RaftLog& log) const {
  return {.index = next_index - 1, .term = log.term_at(next_index - 1)};
}
