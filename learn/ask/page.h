// The interface for the web page in book/ask/: text in, JSON out.
#pragma once

#include <string>

#include "learn/ask/ask.h"

namespace raft {

// Returns a JSON object. Not thread-safe. There are three kinds of `text`.
//
// A question, as answer_to() reads it, gets these fields:
//
//   logs, question     the question, as it was understood
//   down, apart, leads, after, members   its conditions: see question.h
//   error              the reason, if there is no answer; nothing follows then
//   answer, why        the answer in a few words, and its explanation
//   lines              [{text, is_yes, server}] for each server or entry
//   begin, story       the first logs, and [{term, leader, text, logs}]
//
// "quiz 3 42" gets the quiz question of level 3 and seed 42. An optional third
// number selects an earlier edition (quiz.h):
//
//   logs, question, and the conditions
//   chapter, hint
//   choices            such as "S1", "2/3" (entry 2 of term 3), or "Yes"
//
// "quiz 3 42: S1 S3" grades the learner's choices, which may be none:
//
//   is_right
//   right              the correct choices
//   mistakes           the number of leading `lines` that explain a mistake
//   and the fields of a question, with the explanation of the choices
std::string page_answer(const std::string& text,
                        const ProgressListener& listener = {});

}  // namespace raft
