// Ways to answer a question of the quiz without understanding it: "the entries
// that four servers have", "the longest log wins", "yes if a log is empty".
#pragma once

#include <vector>

#include "learn/ask/quiz.h"

namespace raft {

// Returns, for each rule of thumb, the choices that it would tick. All
// questions of one level have the same rules, in the same order. The quiz uses
// them to avoid questions that are easy to guess.
std::vector<Choices> rules_of_thumb(const Question& question);

}  // namespace raft
