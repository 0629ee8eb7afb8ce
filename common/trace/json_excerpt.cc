#include "common/trace/json_excerpt.h"

#include <algorithm>

namespace raft {
namespace {

constexpr std::string_view kEllipsis = "\xE2\x80\xA6";

// The length of the string that `json` begins with, both quotes included.
std::size_t string_size(std::string_view json) {
  std::size_t at = 1;
  while (json[at] != '"') at += json[at] == '\\' ? 2 : 1;
  return at + 1;
}

// Returns where to truncate a JSON string without splitting an escape sequence
// or a UTF-8 character.
std::size_t end_in(std::string_view string) {
  std::size_t at = 1;
  std::size_t end = at;
  while (at <= kExcerptStringBytesMax) {
    end = at;
    if (string[at] == '\\') {
      at += string[at + 1] == 'u' ? 6 : 2;
    } else {
      // The bytes of a character after its first one are 10xxxxxx.
      do ++at;
      while ((static_cast<unsigned char>(string[at]) & 0xC0U) == 0x80U);
    }
  }
  return end;
}

}  // namespace

std::string json_excerpt(std::string_view json) {
  if (json.size() <= kExcerptBytesMax) return std::string(json);
  std::string result;
  std::size_t end = 0;  // of the last object in an array of the outer object
  int depth = 0;
  bool is_array = false;  // whether the value at depth 2 is an array
  for (std::size_t at = 0; at < json.size();) {
    const char c = json[at];
    if (c == '"') {
      const std::string_view string =
          json.substr(at, string_size(json.substr(at)));
      at += string.size();
      if (string.size() <= kExcerptStringBytesMax + 2) {
        result += string;
      } else {
        result.append(string, 0, end_in(string));
        result += kEllipsis;
        result += '"';
      }
      continue;
    }
    result += c;
    ++at;
    if (c == '{' || c == '[') {
      ++depth;
      if (depth == 2) is_array = c == '[';
    }
    if (c == '}' || c == ']') --depth;
    if (depth != 2 || c != '}' || !is_array) continue;
    if (result.size() > kExcerptBytesMax && end > 0) {
      return result.substr(0, end) + "],\"is_cut\":true}";
    }
    end = result.size();
  }
  return result;
}

}  // namespace raft
