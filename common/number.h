// Parses unsigned numbers in input from people and from other programs.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

namespace raft {

// Parses all of `text` as a number in [min, max]. Returns nothing if it is no
// such number.
inline std::optional<std::uint64_t> number_in(std::string_view text,
                                              std::uint64_t min = 0,
                                              std::uint64_t max = UINT64_MAX,
                                              int base = 10) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base);
  if (error != std::errc() || stop != end) return std::nullopt;
  if (number < min || number > max) return std::nullopt;
  return number;
}

// Parses "MIN:MAX", with 1 <= MIN <= MAX <= `max`. Returns nothing for any
// other text.
inline std::optional<std::pair<std::uint64_t, std::uint64_t>> range_in(
    std::string_view text, std::uint64_t max) {
  const std::size_t colon = text.find(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto first = number_in(text.substr(0, colon), 1, max);
  const auto last = number_in(text.substr(colon + 1), first.value_or(1), max);
  if (!first || !last) return std::nullopt;
  return std::pair(*first, *last);
}

}  // namespace raft
