// A SortedMap whose keys may have a TTL (time to live): they expire after that
// many seconds, unless their owners write them again.
//
// Time comes from the log, with one entry per second. So all nodes remove a key
// at the same entry, whatever their clocks say. The cost of a second depends on
// the keys that expire in it, and not on how many have a TTL.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/store/sorted_map.h"

namespace raft {

class TtlMap : private SortedMap {
 public:
  struct Value {
    std::string text = {};
    std::optional<std::uint32_t> ttl_s = {};  // the seconds left, if it expires
  };

  using SortedMap::bytes;
  using SortedMap::find;
  using SortedMap::retired_bytes;
  using SortedMap::size;
  using SortedMap::visit_from;

  // These two work as in SortedMap. With a `ttl_s`, the key expires after that
  // many whole seconds. The current second does not count, because it may be
  // almost over.
  bool put(std::string_view key,
           std::string_view value,
           std::uint32_t ttl_s = 0);
  bool erase(std::string_view key);

  // Advances time by one second. Removes the keys that expire, and returns them
  // in byte order.
  std::vector<std::string> end_second();

  // Returns the key's value and remaining TTL, or nothing if the key is absent.
  std::optional<Value> find_with_ttl(std::string_view key) const;

  // How many keys have a ttl.
  std::size_t keys_with_ttl() const { return ends_.size(); }

  // Calls `visit(key, seconds)` for each key with a TTL, in byte order, until
  // it returns false. The key expires after `seconds` calls of end_second().
  // Returns true if `visit` never returned false.
  template <typename Visit>
  bool visit_ttls(const Visit& visit) const {
    bool goes_on = true;
    ends_.visit_from("", [&](const KeyValue& end) {
      return goes_on = visit(end.key(), *seconds_left(end.key()));
    });
    return goes_on;
  }

  // Makes the key expire after `seconds` calls of end_second(), replacing any
  // earlier TTL.
  void set_seconds_left(std::string_view key, std::uint32_t seconds);

  // Returns a copy of the map that later writes do not affect.
  TtlMap freeze();

  // Works as in SortedMap. The copy has no TTLs.
  TtlMap freeze(std::string_view prefix);

 private:
  std::optional<std::uint32_t> seconds_left(std::string_view key) const;
  void keep(std::string_view key);

  std::uint64_t second_ = 0;  // the number of seconds that have ended
  SortedMap ends_;  // maps a key to the second at whose end it expires
  SortedMap by_end_;  // the reverse index: keys are second + key; no values
};

}  // namespace raft
