// views need no #include
void RaftNode::confirm_reads() {
  std::vector<std::uint64_t> rounds = {read_round_};
  for (const Progress& one : progress_ | std::views::values) {
    rounds.push_back(one.acked_read_round);
  }
  std::ranges::sort(rounds, std::greater());
  reads_.confirm(rounds[options_.members.size() / 2]);
}
