// Generates the questions of the quiz's first two editions, so that old links
// and printed sheets keep their questions. Simple rules of thumb answer many of
// these, unlike those of quiz.cc.
#pragma once

#include "learn/ask/quiz.h"

namespace raft {

// Returns a question of the first edition for seeds up to kFirstEditionSeeds,
// and otherwise of the second edition.
Quiz earlier_quiz(unsigned level, unsigned seed);

}  // namespace raft
