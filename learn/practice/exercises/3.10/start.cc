Index RaftLog::find_conflict_by_term(Index index, Term term) const {
  return std::min(index, last_index());
}
