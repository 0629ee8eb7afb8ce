// Makes a printable exam from the questions of the quiz (quiz.h): a web page
// with a sheet for each student, or with the answers. The same Exam always
// gives the same page.
#pragma once

#include <string>

#include "learn/ask/search.h"

namespace raft {

// A sheet's number seeds its questions.
constexpr unsigned kFirstSheet = 5'000'001, kLastSheet = 8'000'000;

struct Exam {
  unsigned questions = 10;  // on each sheet
  unsigned seed = kFirstSheet;  // the first sheet's number
  unsigned students = 1;
  bool has_answers = false;  // The sheets show the answers, not the choices.
};

// Returns the HTML. `listener` gets a message after every ten sheets.
// REQUIRES: the seed is in [kFirstSheet, kLastSheet].
std::string text_of(const Exam& exam, const ProgressListener& listener = {});

}  // namespace raft
