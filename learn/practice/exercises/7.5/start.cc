void RaftNode::handle(NodeId from, const AppendEntries& args) {
  // AppendEntries 1: reject a leader of an older term (§5.1).
  if (args.term < hard_state_.current_term) return reject(from, args);
  follow(args.leader_id);
  if (!is_in_order(args)) return reject(from, args);
  // AppendEntries 2: without the entry before the new ones, the log would have
  // a gap or another history below them (§5.3).
  if (!log_.matches(args.prev_log_index, args.prev_log_term)) {
    return reject(from, args);
  }
  store(args.entries);
  // AppendEntries 5: follow the leader's commit index, but not past the last
  // entry that this call has proved to match.
  const Index last_new = args.prev_log_index + args.entries.size();
  commit_to(std::min(args.leader_commit, last_new));
  answer(from,
         args,
         {.term = hard_state_.current_term,
          .success = true,
          .match_index = last_new,
          .match_term = log_.term_at(last_new),
          .read_round = args.read_round});
}

void RaftNode::store(const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    if (log_.matches(entry.index, entry.term)) {
      // Log Matching (Fig. 3): same index and term, same entry.
      CHECK(log_.at(entry.index) == entry);
      continue;
    }
    if (entry.index <= log_.last_index()) {
      // State Machine Safety (Fig. 3): a committed entry is never deleted.
      CHECK(entry.index > commit_index_);
      log_.truncate_from(entry.index);
      taken_index_ = std::min(taken_index_, log_.last_index());
      durable_index_ = std::min(durable_index_, log_.last_index());
    }
    append(entry);
  }
}
