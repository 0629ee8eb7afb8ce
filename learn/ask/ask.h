// Answers the questions about Raft logs that teachers ask:
//
//   answer_to("S1: 1 1 2  S2: 1 1 3  S3: 1 1  Can S3 win?").answer  // "No."
//
// The numbers are the terms of the entries. The enum Asks in question.h lists
// the possible questions. The answers come from the stage's own RaftNode, the
// "core": see asked_core.h. A story is a sequence of terms that demonstrates an
// answer: see search.h.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "learn/ask/question.h"
#include "learn/ask/search.h"

namespace raft {

constexpr const char* kCantLead = "It can't lead next.";

struct Answer {
  Question asked = {};  // the question, as it was understood
  std::string error = {};  // the reason, if there is no answer
  std::string answer = {};  // a few words, such as "Yes."
  std::string why = {};  // an explanation in a sentence or two, or ""
  std::set<NodeId> servers = {};  // the servers that can lead, commit or vote
  std::vector<EntryId> entries = {};  // the entries whose answer is yes
  std::vector<Answer> parts = {};  // the answer for each server or entry
  Logs begin = {};  // the logs at the start of the story
  Story story = {};

  // The second text is the "yes" about an entry in "What if S3 leads?".
  bool is_yes() const { return answer == "Yes." || answer == "It disappears."; }
  std::string line() const;  // one line, for a part of another answer
  std::string text() const;  // the whole answer, for a terminal
};

Answer answer_to(const std::string& question,
                 const ProgressListener& listener = {});
Answer answer_to(const Question& question,
                 const ProgressListener& listener = {});

}  // namespace raft
