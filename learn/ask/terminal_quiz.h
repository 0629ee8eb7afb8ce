// The quiz in a terminal: some questions on the election restriction and the
// commit rule, for a reader of chapter 6.
#pragma once

#include <istream>
#include <ostream>

namespace raft {

// Asks the questions, and explains each answer. Returns false if the input ends
// before the last answer.
bool hold_quiz(unsigned seed, std::istream& input, std::ostream& output);

}  // namespace raft
