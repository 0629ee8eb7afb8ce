bool RaftNode::install(EntryId last) {
  drop_snapshot(last);  // The transfer is over, in any case.
  log_ = RaftLog(last);
  taken_index_ = durable_index_ = 0;  // The disk has nothing of this new log.
  snapshot_ = last;
  commit_index_ = last_applied_ = last.index;
  return true;  // The server now replaces the store.
}
