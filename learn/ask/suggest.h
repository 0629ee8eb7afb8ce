// Guesses the meaning of a question that read_question() does not understand. A
// guess is only suggested, never answered.
#pragma once

#include <vector>

#include "learn/ask/question.h"
#include "learn/ask/words.h"

namespace raft {

// Returns the type of question that the words suggest; kLead by default.
Asks topic_of(const Words& words);

// True if the word names a topic, as "leader" and "commit" do.
bool is_topic(const Word& word);

// Returns questions of the type `understood.asks` about the same logs, best
// guess first. The best guess has the server or entry that the words name, and
// the conditions in `understood`. Some questions may be invalid.
std::vector<Question> suggestions(const Words& words,
                                  const Question& understood);

}  // namespace raft
