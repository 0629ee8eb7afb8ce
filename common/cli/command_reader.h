// Reads the commands that are typed at a client's prompt or sent to its stdin,
// and splits each into words. The syntax is a shell's, without expansions:
//
//   'a b'  "a b"  a\ b   one word; a quoted one may have several lines
//   $'a\n'  $"a\n"       the same, with the escapes of C and JSON
//   \ at a line's end    the command continues on the next line
//   # at a word's start  the rest of the line is a comment
//
// What follows an unquoted "run" or "ask" is one word, as it stands, because
// its quotes and blanks are for the servers' program.
//
// One thread at a time may use a reader.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/result.h"

namespace raft {

class CommandReader {
 public:
  // Returns the next line with its newline, which the last line may lack.
  // Returns "" at the end of the input.
  using NextLine = std::function<Result<std::string>(bool is_continuation)>;

  explicit CommandReader(NextLine next_line)
      : next_line_(std::move(next_line)) {}

  // Reads one whole command, and no line after it. Returns its words, which are
  // none for a blank line or a comment, or nothing at the end of the input.
  // Fails if the command is malformed or not UTF-8, or if the input ends within
  // it.
  std::optional<Result<std::vector<std::string>>> next();

  // The line on which the last command began, counted from 1.
  std::size_t line_number() const { return first_line_; }

 private:
  const NextLine next_line_;
  std::size_t lines_read_ = 0;
  std::size_t first_line_ = 0;
  bool is_from_windows_ = false;  // the last command ended with CR LF
};

}  // namespace raft
