// Finds and escapes control characters: see escapes.h.
#include "common/escapes.h"

#include <utility>

#include <Poco/NumberFormatter.h>
#include <Poco/UTF8Encoding.h>

namespace raft {
namespace {

bool has_control(std::string_view text) {
  while (!text.empty()) {
    if (take_character(text).is_control()) return true;
  }
  return false;
}

std::string escaped_as_in_c(unsigned char byte) {
  constexpr std::string_view kNamed = "\a\b\t\n\v\f\r\"\\";
  constexpr std::string_view kNames = "abtnvfr\"\\";
  const std::size_t at = kNamed.find(static_cast<char>(byte));
  if (at != std::string_view::npos) return {'\\', kNames[at]};
  const auto digit = [&](int shift) {
    return static_cast<char>('0' + (byte >> shift) % 8);
  };
  return {'\\', digit(6), digit(3), digit(0)};
}

}  // namespace

bool Character::is_control() const {
  return code < ' ' || (0x7F <= code && code <= 0x9F) ||
         (0x2028 <= code && code <= 0x202E) ||
         (0x2066 <= code && code <= 0x2069);
}

std::string Character::escaped() const {
  if (code >= 0) return "\\u" + Poco::NumberFormatter::formatHex(code, 4);
  const auto byte = static_cast<unsigned char>(bytes.front());
  return "\\x" + Poco::NumberFormatter::formatHex(byte, 2);
}

Character take_character(std::string_view& text) {
  static const Poco::UTF8Encoding kUtf8;
  const auto* const bytes = reinterpret_cast<const unsigned char*>(text.data());
  const int size = kUtf8.sequenceLength(bytes, 1);
  const bool is_whole = size > 0 && std::cmp_less_equal(size, text.size());
  const int code = is_whole ? kUtf8.queryConvert(bytes, size) : -1;
  const std::string_view taken =
      text.substr(0, code < 0 ? 1 : static_cast<std::size_t>(size));
  text.remove_prefix(taken.size());
  return {.bytes = taken, .code = code < 0 ? -1 : code};
}

std::string with_escaped_controls(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    const Character next = take_character(text);
    if (next.is_control() && next.code != '\n' && next.code != '\t') {
      result += next.escaped();
    } else {
      result += next.bytes;
    }
  }
  return result;
}

std::string quoted_as_in_c(std::string_view text) {
  std::string result = "\"";
  while (!text.empty()) {
    const Character next = take_character(text);
    if (!next.is_control() && next.code != '"' && next.code != '\\') {
      result += next.bytes;
      continue;
    }
    for (const char byte : next.bytes) {
      result += escaped_as_in_c(static_cast<unsigned char>(byte));
    }
  }
  return result + '"';
}

std::string quoted_if_odd(std::string_view text) {
  const bool is_odd = text.starts_with('"') || has_control(text);
  return is_odd ? quoted_as_in_c(text) : std::string(text);
}

}  // namespace raft
