void RaftNode::handle(NodeId from, const AppendEntries& args) {
  // In this stage, there is only one leader and one term.
  const bool is_from_leader = !is_leader() &&
                              args.leader_id == options_.leader &&
                              args.term == options_.term;
  if (!is_from_leader || !is_in_order(args)) return reject(from, args);

  if (args.prev_log_index > log_.last_index()) return reject(from, args);
  store(args.entries);  // deletes only conflicting entries, and all after them
  commit_to(std::min(args.leader_commit, log_.last_index()));
  send(from,
       AppendEntriesResult{.term = options_.term,
                           .success = true,
                           .match_index = log_.last_index(),
                           .match_term = log_.last_term()});
}
