#include "common/store/sorted_map.h"

#include <algorithm>
#include <iterator>

namespace raft {
namespace {

constexpr std::size_t kLeafEntriesMax = 128;

}  // namespace

std::optional<std::string_view> SortedMap::find(std::string_view key) const {
  if (leaves_.empty()) return std::nullopt;
  const Leaf& leaf = *leaves_[leaf_of(key)];
  const std::size_t row = row_of(leaf, key);
  const bool is_found =
      row < leaf.entries.size() && leaf.entries[row].key() == key;
  if (!is_found) return std::nullopt;
  return leaf.entries[row].value();
}

bool SortedMap::put(std::string_view key, std::string_view value) {
  if (leaves_.empty()) leaves_.push_back(new_leaf());
  const std::size_t at = leaf_of(key);
  std::vector<KeyValue>& entries = writable(at).entries;
  const std::size_t row = row_of(*leaves_[at], key);
  if (row < entries.size() && entries[row].key() == key) {
    const bool is_new = entries[row].value() != value;
    bytes_ -= bytes_of(key, entries[row].value());
    bytes_ += bytes_of(key, value);
    retire(entries[row]);
    entries[row] = KeyValue(key, value);
    return is_new;
  }
  entries.emplace(
      entries.begin() + static_cast<std::ptrdiff_t>(row), key, value);
  ++size_;
  bytes_ += bytes_of(key, value);
  if (entries.size() > kLeafEntriesMax) split(at);
  return true;
}

bool SortedMap::erase(std::string_view key) {
  const auto value = find(key);
  if (!value) return false;
  bytes_ -= bytes_of(key, *value);
  const std::size_t at = leaf_of(key);
  std::vector<KeyValue>& entries = writable(at).entries;
  const std::size_t row = row_of(*leaves_[at], key);
  retire(entries[row]);
  entries.erase(entries.begin() + static_cast<std::ptrdiff_t>(row));
  --size_;
  if (entries.empty()) {
    leaves_.erase(leaves_.begin() + static_cast<std::ptrdiff_t>(at));
  }
  return true;
}

SortedMap SortedMap::freeze() {
  // From here on, the leaves that exist are older than either map.
  ++age_;
  return *this;
}

SortedMap SortedMap::freeze(std::string_view prefix) {
  SortedMap copy;
  copy.size_ = size_;
  copy.bytes_ = bytes_;
  copy.age_ = ++age_;
  if (leaves_.empty()) return copy;
  const auto first =
      leaves_.begin() + static_cast<std::ptrdiff_t>(leaf_of(prefix));
  const auto end =
      std::partition_point(first + 1, leaves_.end(), [&](const auto& leaf) {
        return leaf->entries.front().key().starts_with(prefix);
      });
  copy.leaves_.assign(first, end);
  return copy;
}

std::shared_ptr<SortedMap::Leaf> SortedMap::new_leaf() const {
  auto leaf = std::make_shared<Leaf>(Leaf{.age = age_});
  leaf->entries.reserve(kLeafEntriesMax + 1);
  return leaf;
}

// The leaf that has `key`, or would get it. REQUIRES: there is a leaf.
std::size_t SortedMap::leaf_of(std::string_view key) const {
  const auto after = std::upper_bound(
      leaves_.begin() + 1,
      leaves_.end(),
      key,
      [](std::string_view wanted, const std::shared_ptr<Leaf>& leaf) {
        return wanted < leaf->entries.front();
      });
  return static_cast<std::size_t>(after - leaves_.begin()) - 1;
}

// The first entry of `leaf` that is not before `key`.
std::size_t SortedMap::row_of(const Leaf& leaf, std::string_view key) {
  const auto row = std::lower_bound(
      leaf.entries.begin(), leaf.entries.end(), key, std::less<>());
  return static_cast<std::size_t>(row - leaf.entries.begin());
}

// A frozen copy may share a leaf that is older than the last freeze().
SortedMap::Leaf& SortedMap::writable(std::size_t leaf) {
  std::shared_ptr<Leaf>& shared = leaves_[leaf];
  if (shared->age < age_) {
    auto copy = new_leaf();
    copy->entries = shared->entries;
    if (shared.use_count() > 1) {
      retired_bytes_ += shared->entries.capacity() * sizeof(KeyValue);
    }
    shared = std::move(copy);
  }
  return *shared;
}

// To be called before the map drops an entry of a writable leaf.
void SortedMap::retire(const KeyValue& entry) {
  if (entry.is_shared()) retired_bytes_ += bytes_of(entry.key(), entry.value());
}

// Moves the upper half of a leaf's entries into a new one. A leaf at the end is
// full, for keys that come in their order.
void SortedMap::split(std::size_t leaf) {
  std::vector<KeyValue>& entries = leaves_[leaf]->entries;
  const bool is_last = leaf + 1 == leaves_.size();
  const auto middle = entries.begin() +
                      static_cast<std::ptrdiff_t>(is_last ? kLeafEntriesMax
                                                          : entries.size() / 2);
  auto upper = new_leaf();
  upper->entries.assign(std::make_move_iterator(middle),
                        std::make_move_iterator(entries.end()));
  entries.erase(middle, entries.end());
  leaves_.insert(leaves_.begin() + static_cast<std::ptrdiff_t>(leaf) + 1,
                 std::move(upper));
}

}  // namespace raft
