void RaftNode::handle(NodeId from, const AppendEntriesResult& result) {
  // Ignore a stranger, another term, and a claim that can't be true.
  if (!progress_.contains(from) || result.term != options_.term) return;
  if (result.match_index > log_.last_index()) return;
  Progress& progress = progress_.at(from);
  progress.ticks_since_response = 0;

  progress.in_flight = false;
  if (result.success) {
    progress.match_index = result.match_index;
    progress.next_index = result.match_index + 1;
    return;
  }
  // A rejection names an entry of the follower. From it, the leader computes
  // `prev`: the last index at which the two logs may still match.
  const Index prev =
      log_.find_conflict_by_term(result.match_index, result.match_term);
  progress.next_index = prev + 1;
}
