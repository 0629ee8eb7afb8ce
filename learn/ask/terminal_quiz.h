// The quiz in a terminal: some questions on the election restriction and the
// commit rule, for a reader of chapter 6.
#pragma once

#include <istream>
#include <ostream>

namespace raft {

// Asks one question after the other, and explains each answer. False if the
// input has ended before the last answer. REQUIRES: seed > kOldSeeds
bool hold_quiz(unsigned seed, std::istream& input, std::ostream& output);

}  // namespace raft
