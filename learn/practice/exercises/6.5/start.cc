bool RaftLog::is_up_to_date(Index other_last_index,
                            Term other_last_term) const {
  return other_last_term >= last_term();
}
