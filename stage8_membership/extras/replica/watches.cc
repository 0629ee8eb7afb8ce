#include "watches.h"

#include <iterator>
#include <utility>

namespace raft {
namespace {

// The limit of watches exceeds a node's limit of connections, because the watch
// of a disconnected client counts until it times out.
constexpr std::size_t kWaitingMax = 20'000;

constexpr std::size_t kChangesMax = 10'000;

constexpr std::size_t kNotedMax = 1000;
constexpr std::chrono::minutes kNotedTime(5);  // after a prefix's last watch

constexpr std::chrono::seconds kSweepInterval(1);

}  // namespace

bool Watches::add(const Watch& watch, Index last_applied, TimePoint now) {
  const Index after = watch.changed_after;
  // An index beyond last_applied comes from another history: the cluster was
  // restored from a backup. If the client waited for a later index, it would
  // miss all changes until then.
  const bool is_known = after <= last_applied;
  // A client that has seen nothing gets the current state at once, but not
  // before the first entry is applied, because it would then poll in a busy
  // loop.
  const bool is_new = after == 0 && last_applied > 0;
  if (is_new || !is_known || may_have_missed(watch, last_applied, now)) {
    due_.push_back({watch.done, WatchEnd::kChanged});
    return true;
  }
  if (waiting_ >= kWaitingMax) return false;
  Clients& clients = watch.range.is_prefix ? of_prefixes_ : of_keys_;
  clients[watch.range.key].push_back(
      {.deadline = now + std::chrono::seconds(watch.wait_s),
       .done = watch.done});
  ++waiting_;
  return true;
}

bool Watches::may_have_missed(const Watch& watch,
                              Index last_applied,
                              TimePoint now) {
  const KeyRange& range = watch.range;
  const auto noted = range.is_prefix ? noted_.find(range.key) : noted_.end();
  if (noted != noted_.end()) noted->second.last_watch = now;
  if (known_after_ <= watch.changed_after) {
    return has_changed(range, watch.changed_after);
  }
  if (noted != noted_.end()) {
    return noted->second.unchanged_after > watch.changed_after;
  }
  if (range.is_prefix && noted_.size() < kNotedMax) {
    noted_[range.key] = {.unchanged_after = last_applied, .last_watch = now};
  }
  return true;
}

bool Watches::has_changed(const KeyRange& range, Index after) const {
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    if (change->index <= after) return false;
    const bool is_in_range = range.is_prefix
                                 ? change->key.starts_with(range.key)
                                 : change->key == range.key;
    if (is_in_range) return true;
  }
  return false;
}

void Watches::note_change(const std::string& key, Index index) {
  changes_.push_back({.index = index, .key = key});
  if (changes_.size() > kChangesMax) {
    known_after_ = changes_.front().index;
    changes_.pop_front();
  }
  tell_all(of_keys_, key);
  if (of_prefixes_.empty() && noted_.empty()) return;
  for (std::size_t bytes = 0; bytes <= key.size(); ++bytes) {
    const std::string_view prefix = std::string_view(key).substr(0, bytes);
    tell_all(of_prefixes_, prefix);
    const auto noted = noted_.find(prefix);
    if (noted != noted_.end()) noted->second.unchanged_after = index;
  }
}

void Watches::tell_all(Clients& clients, std::string_view key) {
  const auto found = clients.find(key);
  if (found == clients.end()) return;
  for (Client& client : found->second) tell(client, WatchEnd::kChanged);
  clients.erase(found);
}

void Watches::restart(Index index) {
  changes_.clear();
  noted_.clear();
  known_after_ = index;
  tell_late(of_keys_, Deadline::max());
  tell_late(of_prefixes_, Deadline::max());
}

std::vector<EndedWatch> Watches::take_due(TimePoint now) {
  if (now >= next_sweep_) {
    next_sweep_ = now + kSweepInterval;
    tell_late(of_keys_, now);
    tell_late(of_prefixes_, now);
    std::erase_if(noted_, [&](const auto& prefix) {
      return now - prefix.second.last_watch > kNotedTime;
    });
  }
  return std::exchange(due_, {});
}

void Watches::tell_late(Clients& clients, TimePoint now) {
  for (auto next = clients.begin(); next != clients.end();) {
    std::erase_if(next->second, [&](Client& client) {
      if (now < client.deadline) return false;
      tell(client, WatchEnd::kNoChangeSeen);
      return true;
    });
    next = next->second.empty() ? clients.erase(next) : std::next(next);
  }
}

void Watches::tell(Client& client, WatchEnd end) {
  due_.push_back({std::move(client.done), end});
  --waiting_;
}

}  // namespace raft
