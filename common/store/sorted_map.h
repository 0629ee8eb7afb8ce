// A map from keys to values, sorted by the keys' bytes. freeze() copies it in
// almost no time. The copy shares all entries with the map. A later change
// copies about a hundred entries first, and shares the rest.
//
//   SortedMap map;
//   map.put("k", "1");
//   const SortedMap before = map.freeze();
//   map.put("k", "2");  // before.find("k") is still "1"
//
// The entries are in leaves: short sorted lists. The map is the list of its
// leaves, and that is what freeze() copies: about ten thousand pointers for a
// million entries.
//
// A map belongs to one thread at a time, and a frozen copy may belong to
// another.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "common/store/key_value.h"

namespace raft {

class SortedMap {
 public:
  SortedMap() = default;
  SortedMap(SortedMap&&) = default;
  SortedMap& operator=(SortedMap&&) = default;

  // The value of `key`, valid until the map changes; nothing if it is absent.
  std::optional<std::string_view> find(std::string_view key) const;

  // Sets the value of `key`. False if it had that already.
  bool put(std::string_view key, std::string_view value);

  // False if `key` was absent.
  bool erase(std::string_view key);

  // How many entries there are.
  std::size_t size() const { return size_; }

  // How many bytes an entry adds to bytes(): its own, and what each one needs.
  static constexpr std::size_t bytes_of(std::string_view key,
                                        std::string_view value) {
    constexpr std::size_t kEntryBytes = 32;
    return key.size() + value.size() + kEntryBytes;
  }

  // What all entries take up in memory, about.
  std::size_t bytes() const { return bytes_; }

  // Calls `visit` with each entry from the key `first` on, in their order,
  // until it returns false.
  template <typename Visit>
  void visit_from(std::string_view first, const Visit& visit) const {
    if (leaves_.empty()) return;
    std::size_t at = leaf_of(first);
    std::size_t row = row_of(*leaves_[at], first);
    for (; at < leaves_.size(); ++at, row = 0) {
      const std::vector<KeyValue>& entries = leaves_[at]->entries;
      for (; row < entries.size(); ++row) {
        if (!visit(entries[row])) return;
      }
    }
  }

  // A copy, which does not change when the map does.
  SortedMap freeze();

  // The same, but the copy may lack the keys that don't begin with `prefix`.
  // Its size() and bytes() still count them.
  SortedMap freeze(std::string_view prefix);

  // How many bytes the map has ever given up while a frozen copy still had
  // them. The growth since a freeze() bounds what its copy keeps alive.
  std::size_t retired_bytes() const { return retired_bytes_; }

 private:
  struct Leaf {
    std::uint64_t age = 0;  // of the map when it made the leaf
    std::vector<KeyValue> entries = {};  // never empty
  };

  SortedMap(const SortedMap&) = default;  // for freeze()

  std::shared_ptr<Leaf> new_leaf() const;
  std::size_t leaf_of(std::string_view key) const;
  static std::size_t row_of(const Leaf& leaf, std::string_view key);
  Leaf& writable(std::size_t leaf);
  void retire(const KeyValue& entry);
  void split(std::size_t leaf);

  std::vector<std::shared_ptr<Leaf>> leaves_;  // in the order of their keys
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
  std::size_t retired_bytes_ = 0;
  std::uint64_t age_ = 0;  // how often the map was frozen
};

}  // namespace raft
