void RaftNode::become_leader() {
  role_ = Role::kLeader;
  set_leader(options_.id);
  ticks_left_ = options_.heartbeat_ticks;
  first_own_index_ = log_.last_index() + 1;
  read_round_ = 0;
  for (NodeId member : options_.members) {
    if (member == options_.id) continue;
    progress_[member] = {.next_index = log_.last_index() + 1,
                         .match_index = log_.last_index()};
  }
}
