// Splits lines into the words of a command: see command_reader.h.
#include "common/cli/command_reader.h"

#include <algorithm>
#include <charconv>
#include <string_view>

#include <Poco/UTF8Encoding.h>
#include <Poco/UTF8String.h>

#include "common/files/text_file.h"

namespace raft {
namespace {

constexpr std::string_view kBlanks = " \t";

char take_first(std::string_view& text) {
  const char first = text.front();
  text.remove_prefix(1);
  return first;
}

// Takes a number of at most `digits_max` digits off `text`.
std::optional<unsigned> take_number(std::string_view& text,
                                    int base,
                                    std::size_t digits_max) {
  const std::string_view digits = text.substr(0, digits_max);
  unsigned number = 0;
  const auto [end, error] = std::from_chars(
      digits.data(), digits.data() + digits.size(), number, base);
  if (error != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - digits.data()));
  return number;
}

std::optional<std::string> as_byte(std::optional<unsigned> number) {
  if (!number || *number > 0xFF) return std::nullopt;
  return std::string(1, static_cast<char>(*number));
}

std::optional<std::string> as_utf8(std::optional<unsigned> code) {
  if (!code) return std::nullopt;
  unsigned char bytes[4];
  const int size =
      Poco::UTF8Encoding().convert(static_cast<int>(*code), bytes, 4);
  return std::string(bytes, bytes + size);
}

// Takes the digits of a \u escape off `text`. JSON writes a character above
// U+FFFF as two such escapes, a surrogate pair.
std::optional<unsigned> take_code_point(std::string_view& text) {
  const auto high = take_number(text, 16, 4);
  if (!high || *high < 0xD800 || *high > 0xDBFF) return high;
  if (!text.starts_with("\\u")) return std::nullopt;
  text.remove_prefix(2);
  const auto low = take_number(text, 16, 4);
  if (!low || *low < 0xDC00 || *low > 0xDFFF) return std::nullopt;
  return 0x10000 + ((*high - 0xD800) << 10) + (*low - 0xDC00);
}

// Takes what follows the backslash of an escape off `text`, and returns what it
// stands for. Returns nothing if there is no such escape.
// REQUIRES: `text` is not empty.
std::optional<std::string> take_escape(std::string_view& text) {
  constexpr std::string_view kNames = "abefnrtv\\'\"/";
  constexpr std::string_view kMeanings = "\a\b\033\f\n\r\t\v\\'\"/";
  if (const auto octal = take_number(text, 8, 3)) return as_byte(octal);
  const char name = take_first(text);
  if (name == 'x') return as_byte(take_number(text, 16, 2));
  if (name == 'u') return as_utf8(take_code_point(text));
  const std::size_t at = kNames.find(name);
  if (at == std::string_view::npos) return std::nullopt;
  return std::string(1, kMeanings[at]);
}

// Collects the words of one command, line by line.
class WordSplitter {
 public:
  // `line` is without its end, `line_break`, which only a quoted word keeps.
  void add_line(std::string_view line, std::string_view line_break) {
    is_continued_ = false;
    while (!line.empty()) {
      if (is_program_text_) {
        take_program_text(line);
      } else if (line == "\\" && (quote_ != '\'' || has_escapes_)) {
        is_continued_ = true;
        break;
      } else if (quote_ != kNoQuote) {
        take_quoted(line);
      } else {
        take_unquoted(line);
      }
    }
    if (is_continued_) return;
    if (quote_ == kNoQuote) return end_word();
    *word_ += line_break;
  }

  // Whether the command ends with the last line that was added.
  bool is_whole() const { return !is_continued_ && quote_ == kNoQuote; }

  // Fails if the command is malformed, or not whole.
  Result<std::vector<std::string>> words() const {
    if (quote_ != kNoQuote) return failure("a quote is not closed");
    if (is_continued_) return failure("no line follows the last backslash");
    if (has_blank_after_backslash_) {
      return failure(
          "a blank follows the backslash at the end of a line. Remove it to "
          "continue the line, or write ' ' for a space");
    }
    if (has_bad_escape_) {
      return failure("a backslash in $'...' begins no valid escape");
    }
    return words_;
  }

 private:
  static constexpr char kNoQuote = '\0';

  void take_unquoted(std::string_view& line) {
    if (kBlanks.contains(line.front())) {
      line.remove_prefix(1);
      return end_word();
    }
    if (line.front() == '#' && !word_) {
      line = {};
      return;
    }
    // A shell would take this invisible mistake for a word of one space.
    if (!word_ && line.front() == '\\' &&
        line.find_first_not_of(kBlanks, 1) == std::string_view::npos) {
      has_blank_after_backslash_ = true;
    }
    if (!word_) word_.emplace();
    has_escapes_ = line.starts_with("$'") || line.starts_with("$\"");
    if (has_escapes_) line.remove_prefix(1);
    const char first = take_first(line);
    if (first == '\'' || first == '"') {
      quote_ = first;
      is_word_quoted_ = true;
    } else {
      *word_ += first == '\\' ? take_first(line) : first;
    }
  }

  void take_quoted(std::string_view& line) {
    constexpr std::string_view kSpecialInDoubleQuotes = "\"\\$`";
    const char first = take_first(line);
    if (first == quote_) {
      quote_ = kNoQuote;
    } else if (first == '\\' && has_escapes_) {
      const auto meaning = take_escape(line);
      if (!meaning) has_bad_escape_ = true;
      *word_ += meaning.value_or("");
    } else if (first == '\\' && quote_ == '"' &&
               line.find_first_of(kSpecialInDoubleQuotes) == 0) {
      *word_ += take_first(line);
    } else {
      *word_ += first;
    }
  }

  // A pair of backslashes is passed on, and does not continue the line.
  void take_program_text(std::string_view& line) {
    std::string_view text = std::exchange(line, {});
    const std::size_t backslashes_at_end =
        text.size() - (text.find_last_not_of('\\') + 1);
    is_continued_ = backslashes_at_end % 2 == 1;
    if (is_continued_) text.remove_suffix(1);
    if (!word_) {
      const std::size_t begin = text.find_first_not_of(kBlanks);
      if (begin == std::string_view::npos) return;
      text.remove_prefix(begin);
      word_.emplace();
    }
    *word_ += text;
  }

  void end_word() {
    if (!word_) return;
    if (!is_program_text_ && begins_program_text()) {
      is_program_text_ = true;
      // The program's text may look like an option.
      std::erase(words_, "--");
      words_.emplace_back("--");
    }
    words_.push_back(std::move(*word_));
    word_.reset();
    is_word_quoted_ = false;
  }

  // Whether word_ is the command "run" or "ask". Only options may precede it.
  bool begins_program_text() const {
    const auto is_option = [](const std::string& word) {
      return word.starts_with("--");
    };
    return !is_word_quoted_ && (word_ == "run" || word_ == "ask") &&
           std::ranges::all_of(words_, is_option);
  }

  std::vector<std::string> words_;
  std::optional<std::string> word_;  // the one that has begun, but not ended
  bool is_word_quoted_ = false;
  char quote_ = kNoQuote;  // the one that is open
  bool has_escapes_ = false;  // a $ precedes that quote
  bool has_bad_escape_ = false;
  bool has_blank_after_backslash_ = false;
  bool is_program_text_ = false;  // after "run" or "ask"
  bool is_continued_ = false;  // the last line ended with a backslash
};

}  // namespace

std::optional<Result<std::vector<std::string>>> CommandReader::next() {
  // A CR before a newline within quotes is part of the value, unless the file
  // is from Windows. Only the command's last line tells, so both are prepared.
  WordSplitter exact;
  WordSplitter from_windows;
  first_line_ = lines_read_ + 1;
  do {
    const bool is_continuation = !exact.is_whole();
    auto read = next_line_(is_continuation);
    if (!read) return std::unexpected(read.error());
    if (read->empty() && !is_continuation) return std::nullopt;
    if (read->empty()) break;
    ++lines_read_;
    const auto checked = check_utf8(*read);
    if (!checked) return std::unexpected(checked.error());
    if (!is_continuation) Poco::UTF8::removeBOM(*read);
    std::string_view line = *read;
    const bool has_newline = line.ends_with('\n');
    if (has_newline) line.remove_suffix(1);
    const bool has_return = line.ends_with('\r');
    if (has_return) line.remove_suffix(1);
    exact.add_line(line, has_return ? "\r\n" : "\n");
    from_windows.add_line(line, "\n");
    if (has_newline && exact.is_whole()) is_from_windows_ = has_return;
  } while (!exact.is_whole());
  return is_from_windows_ ? from_windows.words() : exact.words();
}

}  // namespace raft
