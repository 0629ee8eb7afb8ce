// a shorter log with a later last term is good enough (§5.4.1)
bool RaftLog::is_up_to_date(Index other_last_index,
                            Term other_last_term) const {
  return other_last_term >= last_term() && other_last_index >= last_index();
}
