#include "quorum.h"

namespace raft {
namespace {

// The highest number that more than half of `members` have reached.
std::uint64_t reached_by_majority_of(
    const std::vector<NodeId>& members,
    const std::map<NodeId, std::uint64_t>& numbers) {
  std::vector<std::uint64_t> reached;
  for (NodeId member : members) {
    reached.push_back(numbers.contains(member) ? numbers.at(member) : 0);
  }
  std::sort(reached.begin(), reached.end(), std::greater<>());
  return reached[members.size() / 2];
}

}  // namespace

bool Quorum::is_majority(const std::set<NodeId>& nodes) const {
  const auto has_majority_of = [&](const std::vector<NodeId>& members) {
    const auto count = std::ranges::count_if(
        members, [&](NodeId member) { return nodes.contains(member); });
    return 2 * static_cast<std::size_t>(count) > members.size();
  };
  return has_majority_of(members_) &&
         (new_members_.empty() || has_majority_of(new_members_));
}

std::uint64_t Quorum::reached_by_majority(
    const std::map<NodeId, std::uint64_t>& numbers) const {
  const std::uint64_t reached = reached_by_majority_of(members_, numbers);
  if (new_members_.empty()) return reached;
  return std::min(reached, reached_by_majority_of(new_members_, numbers));
}

}  // namespace raft
