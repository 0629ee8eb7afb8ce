void RaftNode::continue_change() {
  const Configuration& latest = log_.configuration();
  if (change_ && !change_->is_in_log) {
    if (is_transferring() || !continue_catch_up()) return;
    change_->is_in_log = true;
    return append({.members = latest.members, .new_members = change_->members});
  }
  if (change_ && latest.is_joint()) {
    return append({.members = change_->members});
  }

  // Leave the rest as it is. It must run only when C_new is committed.
  if (change_) change_result_ = ChangeResult::kDone;
  change_.reset();
  if (!non_voting_.empty()) release_informed();
  if (!latest.contains(options_.id) && !is_transferring()) {
    transfer_leadership();
  }
}
