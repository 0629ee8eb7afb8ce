// The tokenizer of the playground's commands: see words.h.
#include "learn/playground/words.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <utility>

#include "learn/playground/language.h"

namespace raft::playground {
namespace {

constexpr std::size_t kNameBytesMax = 12;  // so that a table stays readable
constexpr std::uint64_t kTimeMsMax = 60'000;
constexpr std::string_view kSeparators = ",\t\r\n";

// Parses a number from 1 to `max`. Returns 0 for any other text.
std::uint64_t number_in(std::string_view text, std::uint64_t max) {
  const char* end = text.data() + text.size();
  std::uint64_t number = 0;
  const bool is_whole_text =
      std::from_chars(text.data(), end, number).ptr == end;
  return is_whole_text && number <= max ? number : 0;
}

bool is_name_character(unsigned char letter) {
  return std::isalnum(letter) != 0 || letter == '-' || letter == '_';
}

}  // namespace

std::string as_ascii(std::string_view text) {
  std::string ascii;
  for (const char byte : text) {
    if (kSeparators.contains(byte)) {
      ascii += ' ';
    } else if (byte >= ' ' && byte <= '~') {
      ascii += byte;
    } else if (!ascii.ends_with(kNotAscii)) {
      ascii += kNotAscii;
    }
  }
  return ascii;
}

std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

Words::Words(std::string_view command) {
  std::string spaced;
  for (const char letter : command) {
    const bool is_word = letter == '[' || letter == ']' || letter == ':';
    spaced += is_word ? std::string{' ', letter, ' '} : std::string{letter};
  }
  words_ = split(spaced, ' ');
}

bool Words::skip(std::string_view word) {
  if (!is_next(word)) return false;
  ++next_;
  return true;
}

void Words::expect(std::string_view word) {
  const std::string quoted = "\"" + std::string(word) + "\"";
  const std::string found = any(quoted);
  if (found != word) reject(found, quoted);
}

void Words::expect_end() {
  if (!is_at_end()) reject(words_[next_], "the end of the command");
}

std::string Words::any(const std::string& what) {
  if (!is_at_end()) return words_[next_++];
  fail("Expected " + what + " after \"" + words_.back() + "\".");
  return "";
}

std::string Words::name(const std::string& what) {
  std::string word = any(what);
  if (word.size() > kNameBytesMax ||
      !std::ranges::all_of(word, is_name_character)) {
    reject(word,
           what + " of up to " + std::to_string(kNameBytesMax) +
               " letters and digits");
  }
  return word;
}

std::uint64_t Words::number(const std::string& what, std::uint64_t max) {
  const std::string word = any(what);
  const std::uint64_t number = number_in(word, max);
  if (number == 0) reject(word, what + " from 1 to " + std::to_string(max));
  return number;
}

// The error names no range, because the cluster may have fewer nodes.
NodeId Words::node_id() {
  const std::string word = any("a node");
  const NodeId id = number_in(word, kNodesMax);
  if (id == 0) reject(word, "a node's id from the table");
  return id;
}

std::uint64_t Words::time_ms() {
  const std::string word = any("a time");
  std::uint64_t time_ms = 0;
  if (word.ends_with("ms")) {
    time_ms = number_in(word.substr(0, word.size() - 2), kTimeMsMax);
  } else if (word.ends_with("s")) {
    const std::string seconds = word.substr(0, word.size() - 1);
    time_ms = 1000 * number_in(seconds, kTimeMsMax / 1000);
  }
  if (time_ms == 0) reject(word, "a time with its unit, from 1ms to 60s");
  return time_ms;
}

void Words::fail(std::string message) {
  if (!has_failed()) error_ = std::move(message);
}

void Words::reject(const std::string& word, const std::string& expected) {
  fail("Expected " + expected + ", not \"" + word + "\".");
}

}  // namespace raft::playground
