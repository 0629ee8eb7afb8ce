void RaftNode::continue_transfer() {
  if (!is_transferring() || !is_timeout_now_due_) return;
  // A leader that leaves the cluster first informs those that leave with it.
  if (!log_.configuration().contains(options_.id) && !non_voting_.empty()) {
    return;
  }
  if (commit_index_ < log_.last_index()) return;
  is_timeout_now_due_ = false;
  send_at_once(successor_, TimeoutNow{.term = hard_state_.current_term});
}
