#include "common/store/watches.h"

#include <iterator>
#include <utility>

namespace raft {
namespace {

// The limit of watches exceeds a node's limit of connections, because the watch
// of a disconnected client counts until it times out.
constexpr std::size_t kWaitingMax = 20'000;

constexpr std::size_t kChangesMax = 10'000;

constexpr std::chrono::seconds kSweepInterval(1);

}  // namespace

bool Watches::add(const Watch& watch, Index last_applied, TimePoint now) {
  const Index after = watch.changed_after;
  // An index beyond last_applied comes from another history: the cluster was
  // restored from a backup. If the client waited for a later index, it would
  // miss all changes until then.
  const bool is_known = known_after_ <= after && after <= last_applied;
  // A client that has seen nothing gets the current state at once, but not
  // before the first entry is applied, because it would then poll in a busy
  // loop.
  const bool is_new = after == 0 && last_applied > 0;
  if (is_new || !is_known || has_changed(watch.range, after)) {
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
  if (of_prefixes_.empty()) return;
  for (std::size_t bytes = 0; bytes <= key.size(); ++bytes) {
    tell_all(of_prefixes_, std::string_view(key).substr(0, bytes));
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
  known_after_ = index;
  tell_late(of_keys_, Deadline::max());
  tell_late(of_prefixes_, Deadline::max());
}

std::vector<EndedWatch> Watches::take_due(TimePoint now) {
  if (now >= next_sweep_) {
    next_sweep_ = now + kSweepInterval;
    tell_late(of_keys_, now);
    tell_late(of_prefixes_, now);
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
