// Makes a user's text safe to print, so that it can neither control a terminal
// nor pass for other output. Pure; any thread may call.
#pragma once

#include <string>
#include <string_view>

namespace raft {

struct Character {
  std::string_view bytes = {};
  int code = -1;  // -1 for a byte that begins no character of UTF-8

  // Also true for such a byte, and for the characters with which Unicode ends a
  // line, or reverses the direction of the text.
  bool is_control() const;

  // Returns its escape, such as \u001B, or \xFF for such a byte.
  std::string escaped() const;
};

// Takes the first character off `text`. REQUIRES: `text` is not empty.
Character take_character(std::string_view& text);

// Returns `text` with an escape for each control character but newline and tab.
// JSON keeps its meaning.
std::string with_escaped_controls(std::string_view text);

// Returns `text` in double quotes and with the escapes of C, as git quotes a
// path: "a\tb\033". Characters beyond ASCII stay, unless they are controls.
std::string quoted_as_in_c(std::string_view text);

// Quotes `text` in that way if it has a control character or begins with a
// double quote, and otherwise returns it as it is. So each result stands for
// one text only, and has no newline or tab.
std::string quoted_if_odd(std::string_view text);

}  // namespace raft
