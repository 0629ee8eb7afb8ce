// A KvStore that notices any use of its map without its lock, on one thread.
// While the lock is free, the map's memory is forbidden: see sensors.h. The
// store's own code needs no hook for that. Include this file only once.
#pragma once

#include <cstddef>
#include <functional>
#include <mutex>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "common/check.h"
#include "store/kv_store.h"
#include "tests/parts/sensors.h"

namespace raft {

using StoreMap = std::unordered_map<std::string, std::string>;

// These return a store's private members. An explicit instantiation may name
// those, so the store needs no friend.
std::mutex& mutex_of(KvStore& store);
StoreMap& map_of(KvStore& store);

template <auto kMutex, auto kMap>
struct PrivateMembers {
  friend std::mutex& mutex_of(KvStore& store) { return store.*kMutex; }
  friend StoreMap& map_of(KvStore& store) { return store.*kMap; }
};
template struct PrivateMembers<&KvStore::mutex_, &KvStore::values_>;

}  // namespace raft

// The standard library's end() and cend() read no memory, so no sensor would
// notice them. The linker prefers these replacements to the library's.
template <>
raft::StoreMap::iterator raft::StoreMap::end() noexcept {
  raft::sensors::touch(this);
  return {};
}

template <>
raft::StoreMap::const_iterator raft::StoreMap::end() const noexcept {
  raft::sensors::touch(this);
  return {};
}

template <>
raft::StoreMap::const_iterator raft::StoreMap::cend() const noexcept {
  return end();
}

namespace raft {

class WatchedStore : sensors::Listener {
 public:
  // `call` is the subject of the messages: "The map is empty, and a get".
  // REQUIRES: the strings in `map` are so short that they allocate no memory.
  WatchedStore(const StoreMap& map, std::string call)
      : call_(std::move(call)), store_(new (place_in(memory_)) KvStore) {
    map_of(*store_) = map;
    sensors::listen(*this, mutex_of(*store_));
    forbid_map();
  }

  ~WatchedStore() override {
    sensors::stop_listening();
    store_->~KvStore();
  }

  // Calls `use` with the store. Returns a sentence about a use of the map
  // without the lock, or "" if there was none. Ends the process if `use`
  // deadlocks, keeps the lock, or releases it twice.
  std::string run(const std::function<void(KvStore&)>& use) {
    use(*store_);
    if (is_held_) misuse("returns without releasing the lock");
    if (unlocked_use_ == nullptr) return "";
    return call_ + " uses the map " + unlocked_use_ + ".";
  }

  // Returns the sentence with which run() has ended a process, given all that
  // the process has printed. Returns "" if it has ended for another reason.
  static std::string misuse_in(const std::string& last_words) {
    const std::size_t heading = last_words.find(kMisuse);
    if (heading == std::string::npos) return "";
    const std::size_t begin = heading + kMisuse.size();
    return last_words.substr(begin, last_words.find('\n', begin) - begin);
  }

 private:
  static constexpr std::string_view kMisuse = "the lock is misused. ";

  // Returns the address at which a store has its mutex on one page, and its map
  // on the next. Otherwise, to forbid the map would forbid the mutex too.
  static void* place_in(std::vector<std::byte>& two_pages) {
    KvStore model;
    const std::ptrdiff_t map_offset =
        reinterpret_cast<std::byte*>(&map_of(model)) -
        reinterpret_cast<std::byte*>(&model);
    return two_pages.data() + sensors::page_bytes() - map_offset;
  }

  void on_lock() override {
    if (is_held_) misuse("waits for the lock while it holds the lock");
    is_held_ = true;
    sensors::allow_all();
  }

  void on_unlock() override {
    if (!is_held_) misuse("releases the lock, but does not hold it");
    is_held_ = false;
    has_unlocked_ = true;
    forbid_map();
  }

  void on_forbidden_access() override {
    if (unlocked_use_ != nullptr) return;
    unlocked_use_ = has_unlocked_ ? "after it has released the lock"
                                  : "without having taken the lock";
  }

  // The elements count too, because an iterator or a reference leads to them.
  void forbid_map() {
    const StoreMap& map = map_of(*store_);
    std::vector<sensors::Bytes> parts = {std::as_bytes(std::span(&map, 1))};
    for (const auto& element : map) {
      parts.push_back(std::as_bytes(std::span(&element, 1)));
    }
    sensors::forbid(std::move(parts));
  }

  [[noreturn]] void misuse(const std::string& what) const {
    fatal(std::string(kMisuse) + call_ + " " + what + ".");
  }

  const std::string call_;
  std::vector<std::byte> memory_ =
      std::vector<std::byte>(2 * sensors::page_bytes());
  KvStore* const store_;  // in memory_
  bool is_held_ = false;
  bool has_unlocked_ = false;
  // When the first such use happened. A signal handler sets this, so it is no
  // std::string.
  const char* volatile unlocked_use_ = nullptr;
};

}  // namespace raft
