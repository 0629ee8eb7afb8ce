// a learner may include what he needs
bool RaftNode::has_active_quorum() const {
#include <ranges>
  auto recent =
      progress_ | std::views::filter([this](const auto& one) {
        return one.second.ticks_since_response <= options_.election_ticks_max;
      });
  auto ids = recent | std::views::keys;
  std::set<NodeId> active(ids.begin(), ids.end());
  active.insert(options_.id);
  return log_.configuration().quorum().is_majority(active);
}
