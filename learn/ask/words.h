// Splits a question into words, and normalizes them, so that different wordings
// of one question give the same words.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "learn/ask/question.h"

namespace raft {

constexpr std::uint64_t kLast = UINT64_MAX;  // as an index: a log's last entry

struct Word {
  // In lower case, or a placeholder: "S" for servers, "#" for a number, "E" for
  // entries, and "." for the end of a sentence.
  std::string text = {};
  std::string typed = {};  // the word as it was typed, for error messages
  std::set<NodeId> servers = {};  // an "S"'s ids, or whose log has an "E"
  std::uint64_t number = 0;  // the value of a "#", or an entry's index, or 0
  Term term = 0;  // an entry's term, or 0

  bool operator==(const std::string& other) const { return text == other; }
  bool operator==(const Word& other) const { return text == other.text; }
};

using Words = std::vector<Word>;

// Parses the logs in `text`, such as "S1: 1 1 2", and turns the rest into
// normalized words. Returns false if a log is invalid.
bool read_words(const std::string& text, Logs& logs, Words& words);

// Removes and returns the phrase's words if they start at `at`; else returns
// none.
Words take(Words& words, std::size_t at, const std::string& phrase);

// Returns the first word of `text` that is_in() `list`, or "".
std::string first_of(const std::string& list, const std::string& text);

// True if the word occurs in one of the synonyms that read_words() replaces.
bool is_in_a_phrase(const std::string& word);

// True if `word` is in `list`, whose words are separated by spaces.
bool is_in(const std::string& word, const std::string& list);

}  // namespace raft
