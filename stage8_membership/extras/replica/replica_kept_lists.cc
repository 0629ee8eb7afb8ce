#include "replica_kept_lists.h"

#include <algorithm>
#include <utility>

namespace raft {

KeptLists::State KeptLists::keep(const std::string& prefix, TimePoint now) {
  State dropped;  // destroyed after the mutex is released
  const std::lock_guard lock(mutex_);
  const std::size_t retired_bytes = store_.retired_bytes();
  const auto state = std::make_shared<KvStore>();
  state->restore(store_.snapshot_of(prefix));
  // A SortedMap has a pointer of 16 bytes for each leaf of about 64 entries.
  lists_.push_back({.prefix = prefix,
                    .index = state->last_applied(),
                    .state = state,
                    .table_bytes = state->size() / 4,
                    .store_bytes = state->bytes(),
                    .retired_bytes = retired_bytes,
                    .last_use = now});
  if (lists_.size() > kListsMax) dropped = drop_least_wanted();
  return state;
}

// Several lists may have begun at one index. Nothing tells them apart, so each
// page counts for all of them.
KeptLists::State KeptLists::resume(const std::string& prefix,
                                   Index index,
                                   TimePoint now) {
  const std::lock_guard lock(mutex_);
  State state;
  for (List& list : lists_) {
    if (list.index != index || list.prefix != prefix) continue;
    list.last_use = now;
    state = list.state;
  }
  const auto list = std::ranges::find(lists_, state, &List::state);
  if (list != lists_.end()) list->is_resumed = true;
  return state;
}

void KeptLists::finish(const State& state) {
  const std::lock_guard lock(mutex_);
  const auto list = std::ranges::find(lists_, state, &List::state);
  if (list != lists_.end()) lists_.erase(list);
}

std::vector<KeptLists::State> KeptLists::trim(std::size_t bytes_max,
                                              TimePoint now) {
  const std::lock_guard lock(mutex_);
  std::vector<State> dropped;
  std::erase_if(lists_, [&](const List& list) {
    const bool is_idle = now - list.last_use > kIdleMax;
    if (is_idle) dropped.push_back(list.state);
    return is_idle;
  });
  while (lists_.size() > 1 && sum_of(&List::table_bytes) > bytes_max / 2) {
    dropped.push_back(drop_least_wanted());
  }
  while (lists_.size() > 1 && outdated_bytes() > bytes_max / 2) {
    dropped.push_back(drop(lists_.begin()));
  }
  return dropped;
}

std::vector<KeptLists::State> KeptLists::clear() {
  const std::lock_guard lock(mutex_);
  std::vector<State> dropped;
  for (List& list : std::exchange(lists_, {})) dropped.push_back(list.state);
  return dropped;
}

KeptLists::State KeptLists::drop(std::vector<List>::iterator list) {
  State state = std::move(list->state);
  lists_.erase(list);
  return state;
}

// Many clients want only a first page. And if new lists could displace those
// under way, then in a crowd none might ever finish.
KeptLists::State KeptLists::drop_least_wanted() {
  const auto unused = std::ranges::find(lists_, false, &List::is_resumed);
  return drop(unused != lists_.end() ? unused : lists_.end() - 1);
}

std::size_t KeptLists::sum_of(std::size_t List::*bytes) const {
  std::size_t sum = 0;
  for (const List& list : lists_) sum += list.*bytes;
  return sum;
}

// Returns a bound on the entries that the states have, and the store has not.
std::size_t KeptLists::outdated_bytes() const {
  return std::min(sum_of(&List::store_bytes),
                  store_.retired_bytes() - lists_.front().retired_bytes);
}

}  // namespace raft
