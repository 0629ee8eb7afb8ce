ApplyResult KvStore::execute_once(const Command& command,
                                  Index index,
                                  Term term) {
  Session& session = sessions_[command.client_id];  // A new one has serial 0.
  if (command.serial <= session.serial) return repeat(session, command.key);
  mark_used(session, command.client_id);  // It is now the last to be evicted.
  ApplyResult result = execute(command);
  result.index = index;
  result.term = term;
  remember(session, command.serial, result);  // sets session.serial
  evict_sessions();
  return result;
}
