// Keeps the state of a list's first page for its later pages, while writes go
// on. Such a state is a copy of the store, which shares all unchanged entries.
//
// The number of states and their memory are bounded. A list that has lost its
// state gets an error, and starts over.
//
// Any thread may call.
#pragma once

#include <chrono>
#include <cstddef>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "common/deadline.h"
#include "store/kv_store.h"

namespace raft {

class KeptLists {
 public:
  using State = std::shared_ptr<const KvStore>;

  static constexpr std::size_t kListsMax = 256;
  static constexpr std::chrono::seconds kIdleMax{10};  // between two pages

  // `store` must outlive this.
  explicit KeptLists(KvStore& store) : store_(store) {}

  // Returns the present state of the keys with `prefix`, and keeps it.
  State keep(const std::string& prefix, TimePoint now);

  // Returns the state of those keys after the entry `index`, and keeps it for
  // another kIdleMax. Null if it is not kept.
  State resume(const std::string& prefix, Index index, TimePoint now);

  // A list has had its last page, so it needs its state no longer.
  void finish(const State& state);

  // Drops the states that are idle, or exceed the limits. Together they may
  // take about `bytes_max`, but a single one may take as much as the store.
  // Returns them, because to destroy them may take long. To be called after
  // each change of the store.
  std::vector<State> trim(std::size_t bytes_max, TimePoint now);

  // Drops all states, and returns them. To be called when the store has been
  // replaced, because they then share nothing with it.
  std::vector<State> clear();

 private:
  struct List {
    std::string prefix = {};
    Index index = 0;
    State state = {};
    std::size_t table_bytes = 0;  // what the state takes before any write
    std::size_t store_bytes = 0;  // the most that writes can add to that
    std::size_t retired_bytes = 0;  // of the store, when the state was taken
    TimePoint last_use = {};
    bool is_resumed = false;
  };

  State drop(std::vector<List>::iterator list);
  State drop_least_wanted();
  std::size_t sum_of(std::size_t List::*bytes) const;
  std::size_t outdated_bytes() const;

  KvStore& store_;
  std::mutex mutex_;
  std::vector<List> lists_;  // the oldest first
};

}  // namespace raft
