// A tokenizer for the playground's commands, which reads words from left to
// right. After the first unexpected word, error() says what is wrong with it,
// and the results of all other calls are meaningless. So a caller checks only
// once, at the end.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/node_id.h"

namespace raft::playground {

// Splits the text at each separator, and returns the parts that are not empty.
std::vector<std::string> split(std::string_view text, char separator);

inline constexpr std::string_view kNotAscii = "??";

// Turns a text into printable ASCII. A comma, a tab and a line break become a
// space. kNotAscii replaces each run of other bytes.
std::string as_ascii(std::string_view text);

class Words {
 public:
  // A bracket and a colon are words, also without spaces around them.
  explicit Words(std::string_view command);

  bool is_at_end() const { return next_ == words_.size() || has_failed(); }
  bool has_failed() const { return !error_.empty(); }
  const std::string& error() const { return error_; }

  bool is_next(std::string_view word) const {
    return !is_at_end() && words_[next_] == word;
  }

  // Consumes the next word if it is `word`, and returns whether it was.
  bool skip(std::string_view word);

  // These record an error unless `word` comes next, or no word is left.
  void expect(std::string_view word);
  void expect_end();

  // These consume and return the next word. `what` describes the expected word
  // for the error message, such as "a key".
  std::string any(const std::string& what);
  std::string name(const std::string& what);  // a key or a value
  // Accepts a number in [1, max].
  std::uint64_t number(const std::string& what, std::uint64_t max);
  NodeId node_id();
  std::uint64_t time_ms();  // accepts a time with its unit: "300ms" or "3s"

  // Records an error, unless there is one already.
  void fail(std::string message);

 private:
  void reject(const std::string& word, const std::string& expected);

  std::vector<std::string> words_;
  std::size_t next_ = 0;
  std::string error_;
};

}  // namespace raft::playground
