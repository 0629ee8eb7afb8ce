AppendEntries from_rpc(v1::AppendEntriesRequest& request) {
  AppendEntries args{.term = request.term(),
                     .leader_id = request.leader_id(),
                     .prev_log_index = request.prev_log_index(),
                     .prev_log_term = request.prev_log_term()};
  for (v1::Entry& entry : *request.mutable_entries()) {
    args.entries.push_back({.term = entry.term(),
                            .index = entry.index(),
                            .command = std::move(*entry.mutable_command()),
                            .type = static_cast<EntryType>(entry.type())});
  }
  return args;
}
