void RaftNode::handle(NodeId from, const InstallSnapshot& args) {
  follow(args.leader_id);  // It counts as a heartbeat.
  const EntryId last = last_entry_of(args);
  if (last.term > args.term) return reject(from, args);
  if (log_.base().index <= last.index && last.index <= commit_index_) {
    CHECK(log_.matches(last.index, last.term));
  }
  store_chunk(args);
  send(from,
       InstallSnapshotResult{.term = hard_state_.current_term,
                             .last_included_index = last.index,
                             .offset = incoming_.offset});
}
