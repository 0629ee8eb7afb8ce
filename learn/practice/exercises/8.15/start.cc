bool Quorum::is_majority(const std::set<NodeId>& nodes) const {
  practice::not_written_yet();
}

std::uint64_t Quorum::reached_by_majority(
    const std::map<NodeId, std::uint64_t>& numbers) const {
  practice::not_written_yet();
}
