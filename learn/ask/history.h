// Searches for a history that leads from a new cluster to the logs of a
// question. A history is a sequence of terms, each with a leader that is
// elected, replicates some entries, and crashes.
#pragma once

#include <string>

#include "learn/ask/ask.h"

namespace raft {

// Answers whether the question's logs can arise. If the question names an
// entry, a server must also have applied that entry in the same history.
Answer history_of(const Question& question,
                  const ProgressListener& listener = {});

// Returns why the logs can't arise, if that is clear without a search; else "".
std::string contradiction_in(const Question& question);

}  // namespace raft
