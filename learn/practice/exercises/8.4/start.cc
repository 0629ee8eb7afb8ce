bool RaftNode::change_members(const std::vector<NodeAddress>& members,
                              bool have_moved) {
  CHECK(!members.empty());
  if (!has_valid_ids(members)) return false;
  if (!is_leader() || is_transferring()) return false;
  if (change_ || change_result_) return false;

  // The rest begins the change, and is right.
  const Configuration& latest = log_.configuration();
  if (members == latest.members) {
    change_result_ = ChangeResult::kDone;
    return true;
  }
  change_ = MemberChange{.members = members, .have_moved = have_moved};
  change_->begin_round(log_.last_index(), ++read_round_);
  std::vector<NodeAddress> servers = without(members, latest.members);
  for (const NodeAddress& server : servers) progress_.erase(server.id);
  for (const NodeAddress& leaving : without(non_voting_, members)) {
    servers.push_back(leaving);
  }
  set_non_voting(servers);
  return true;
}
