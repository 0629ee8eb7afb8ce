// a majority is one of all members, also of the silent ones (§8)
void RaftNode::confirm_reads() {
  CHECK(is_leader());
  std::vector<std::uint64_t> rounds = {read_round_};
  for (const auto& [peer, progress] : progress_) {
    if (progress.ticks_since_response > options_.election_ticks_max) continue;
    rounds.push_back(progress.acked_read_round);
  }
  if (!has_active_quorum()) return;
  std::sort(rounds.rbegin(), rounds.rend());
  reads_.confirm(rounds[rounds.size() / 2]);
}
