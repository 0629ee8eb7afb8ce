#include "common/client/server_order.h"

#include <algorithm>
#include <utility>

namespace raft {

void ServerOrder::begin_request(std::size_t random, TimePoint now) {
  std::erase_if(failed_at_, [&](const auto& failure) {
    return now - failure.second >= kFailureMemory;
  });
  random_ = random;
  begin_round();
  const auto first = std::ranges::find(round_, std::exchange(first_, ""));
  if (first == round_.end() || failed_at_.contains(*first)) return;
  std::rotate(round_.begin(), first, first + 1);
}

std::string ServerOrder::next() {
  if (round_.empty()) begin_round();
  std::string server = std::move(round_.front());
  round_.erase(round_.begin());
  return server;
}

void ServerOrder::note_failure(const std::string& server, TimePoint now) {
  // A last resort stays one.
  failed_at_[server] = std::max(failed_at_[server], now);
  std::erase(round_, server);
}

void ServerOrder::begin_round() {
  std::vector<std::string> healthy;
  std::vector<std::string> failed;
  for (const std::string& server : servers_) {
    (failed_at_.contains(server) ? failed : healthy).push_back(server);
  }
  std::ranges::stable_sort(
      failed, {}, [&](const auto& server) { return failed_at_.at(server); });
  round_.clear();
  for (std::size_t i = 0; i < healthy.size(); ++i) {
    round_.push_back(healthy[(random_ + i) % healthy.size()]);
  }
  round_.insert(round_.end(), failed.begin(), failed.end());
}

}  // namespace raft
