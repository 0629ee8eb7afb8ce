bool RaftLog::matches(Index index, Term term) const {
  practice::not_written_yet();
}
