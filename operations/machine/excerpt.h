// Shortens a command, or the output of a user's program, for use in a message.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/json.h"

namespace raft {

// Returns at most `bytes_max` of the first line of `text`, as valid UTF-8.
// Appends "…" if anything was cut off.
inline std::string beginning_of(std::string_view text,
                                std::size_t bytes_max = 80) {
  std::string_view begin = text.substr(0, bytes_max);
  begin = begin.substr(0, begin.find_first_of("\r\n"));
  begin = begin.substr(0, first_bad_utf8(begin).value_or(begin.size()));
  return std::string(begin) + (begin.size() < text.size() ? "…" : "");
}

// Returns beginning_of(text) in double quotes.
inline std::string excerpt(std::string_view text, std::size_t bytes_max = 80) {
  return "\"" + beginning_of(text, bytes_max) + "\"";
}

}  // namespace raft
