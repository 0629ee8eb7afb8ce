// The interface for the web page in book/ask/: text in, JSON out.
#pragma once

#include <string>

#include "learn/ask/ask.h"

namespace raft {

// Returns a JSON object. `listener` is told the progress of a long search. Not
// thread-safe. There are three kinds of `text`.
//
// A question, as answer_to() reads it, gets these fields:
//
//   logs, question     the question, as it was understood
//   down, apart        its conditions: the servers that are down, or cut off;
//   leads, after       the leaders as [id, term]; a server that is elected
//   members            first; the old and the new members during a change
//   error              the reason, if there is no answer; nothing follows then
//   answer, why        the answer in a few words, and its explanation
//   lines              [{text, is_yes, server}] for each server or entry; the
//                      page can play the election of `server`, unless it is 0
//   begin, story       a history that proves the answer: its first logs, and
//                      [{term, leader, text, logs}]
//
// "quiz 3 42" gets the quiz question of level 3 (a type of question) and seed
// 42:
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
