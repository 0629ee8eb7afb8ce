void RaftNode::send_snapshot(NodeId peer, Progress& progress) {
  Transfer& transfer = progress.transfer;
  // A chunk is out. Its response clears this flag; otherwise we repeat it.
  if (transfer.waits_for_heartbeat && !progress.is_heartbeat_due) return;
  if (transfer.last != snapshot_) transfer = {.last = snapshot_, .offset = 0};
  transfer.waits_for_heartbeat = true;
  // The server adds the data.
  send_at_once(peer,
               InstallSnapshot{.term = hard_state_.current_term,
                               .leader_id = options_.id,
                               .last_included_index = transfer.last.index,
                               .last_included_term = transfer.last.term,
                               .offset = transfer.offset});
}
