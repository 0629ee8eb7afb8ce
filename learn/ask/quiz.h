// The quiz, which asks the learner questions about random logs. A seed
// generates the logs, and answer_to() computes the correct answer. A level,
// here, is one kind of question (see quiz_kinds.h), not a puzzle of levels/.
#pragma once

#include <string>
#include <vector>

#include "learn/ask/ask.h"

namespace raft {

constexpr unsigned kLevels = 13;

// A choice is a server ("S1"), an entry ("2/3" is entry 2 of term 3), "Yes",
// "No", or a commit index ("2").
using Choices = std::vector<std::string>;

struct Quiz {
  unsigned chapter = 0;  // the course's chapter on this topic
  std::string question = {};
  std::string hint = {};  // explains the terms in the question
  // The correct answer. Its `parts` explain it for each server or entry.
  Answer answer = {};
  Choices choices = {};  // never empty
  Choices right = {};  // the correct choices; may be empty
};

// Returns a question. The same arguments always give the same one, so links and
// printed sheets hold only a seed. A change to the questions needs a new
// EDITION in book/ask/quiz.js, and an entry in the changelog.
// REQUIRES: the level is in [1, kLevels].
Quiz quiz(unsigned level, unsigned seed);

struct Verdict {
  bool is_right = false;
  // The answer's parts explain each choice that was made, or should have been.
  Answer answer = {};
  std::size_t mistakes = 0;  // the number of wrong parts, which come first
};

// Grades the learner's choices.
Verdict judge(const Quiz& quiz, const Choices& chosen);

}  // namespace raft
