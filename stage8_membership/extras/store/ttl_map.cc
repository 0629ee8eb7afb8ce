#include "ttl_map.h"

#include <utility>

namespace raft {
namespace {

constexpr std::size_t kDigits = 20;

// Pads the number with zeros, so that the texts sort in numeric order.
std::string text_of(std::uint64_t second) {
  const std::string digits = std::to_string(second);
  return std::string(kDigits - digits.size(), '0') + digits;
}

}  // namespace

bool TtlMap::put(std::string_view key,
                 std::string_view value,
                 std::uint32_t ttl_s) {
  // Each write replaces the key's earlier TTL.
  keep(key);
  if (ttl_s > 0) set_seconds_left(key, ttl_s + 1);
  return SortedMap::put(key, value);
}

bool TtlMap::erase(std::string_view key) {
  keep(key);
  return SortedMap::erase(key);
}

std::vector<std::string> TtlMap::end_second() {
  const std::string now = text_of(++second_);
  std::vector<std::string> keys;
  by_end_.visit_from("", [&](const KeyValue& next) {
    if (next.key().substr(0, kDigits) != now) return false;
    keys.emplace_back(next.key().substr(kDigits));
    return true;
  });
  for (const std::string& key : keys) erase(key);
  return keys;
}

std::optional<TtlMap::Value> TtlMap::find_with_ttl(std::string_view key) const {
  const auto text = find(key);
  if (!text) return std::nullopt;
  Value found{.text = std::string(*text)};
  // The reported TTL does not include the current, partial second.
  if (const auto seconds = seconds_left(key)) found.ttl_s = *seconds - 1;
  return found;
}

void TtlMap::set_seconds_left(std::string_view key, std::uint32_t seconds) {
  keep(key);
  const std::string end = text_of(second_ + seconds);
  ends_.put(key, end);
  by_end_.put(end + std::string(key), "");
}

std::optional<std::uint32_t> TtlMap::seconds_left(std::string_view key) const {
  const auto end = ends_.find(key);
  if (!end) return std::nullopt;
  const std::uint64_t second = std::stoull(std::string(*end));
  return static_cast<std::uint32_t>(second - second_);
}

// Removes the key's TTL, if it has one.
void TtlMap::keep(std::string_view key) {
  const auto end = ends_.find(key);
  if (!end) return;
  by_end_.erase(std::string(*end) + std::string(key));
  ends_.erase(key);
}

TtlMap TtlMap::freeze() {
  TtlMap copy;
  static_cast<SortedMap&>(copy) = SortedMap::freeze();
  copy.second_ = second_;
  copy.ends_ = ends_.freeze();
  copy.by_end_ = by_end_.freeze();
  return copy;
}

TtlMap TtlMap::freeze(std::string_view prefix) {
  TtlMap copy;
  static_cast<SortedMap&>(copy) = SortedMap::freeze(prefix);
  return copy;
}

}  // namespace raft
