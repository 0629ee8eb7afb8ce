std::optional<Index> RaftNode::propose(std::string command) {
  if (!is_leader()) return std::nullopt;
  const Index index = ++last_index_;
  pending_[index] = {.command = command, .acked_by = {}};
  for (NodeId member : options_.members) {
    send(member,
         AppendEntries{.leader_id = options_.id,
                       .entry = {.index = index, .command = command}});
  }
  return index;
}
