// Formats questions of the quiz as printable HTML sheets: see exam.h.
#include "learn/ask/exam.h"

#include <algorithm>

#include "learn/ask/quiz.h"

namespace raft {
namespace {

constexpr const char* kHead = R"(<!DOCTYPE html>
<html lang="en"><meta charset="utf-8"><title>Raft</title>
<style>
body { font: 11pt/1.4 sans-serif; max-width: 19cm; margin: auto; }
section { break-after: page; } div { break-inside: avoid; margin: 1.2em 0; }
h1 { font-size: 14pt; } h1 span { float: right; font-weight: normal; }
td { border: 1px solid; width: 1.6em; text-align: center; } th:first-child { padding-right: 1em; }
tr:first-child { font-size: 8pt; } i { display: block; }
label { display: inline-block; margin-right: 1.5em; } pre { font-size: 9pt; white-space: pre-wrap; }
</style>
)";

constexpr const char* kSheet =
    "<span>Name: ____________________</span></h1>\n<p>Each row is the log of a "
    "server. A box shows an entry's term, and the number above it the index: "
    "\"entry 2 of term 3\" has index 2. Messages may be lost, and servers may "
    "crash. Tick all that apply, possibly none.</p>\n";

// The order of the levels on a sheet. A short sheet has only the first few.
constexpr unsigned kLevelsInOrder[kLevels] = {
    1, 4, 3, 5, 6, 11, 7, 12, 8, 10, 13, 2, 9};
constexpr unsigned kSheetsPerReport = 10;  // of progress, to the listener
// The seeds of kFirstSheet begin at kFirstSeed. A printed sheet's answers can
// be printed again only while these numbers stay the same.
constexpr unsigned kFirstSeed = 1'000'001'000, kSeedsPerSheet = 1000;

// Returns the question's logs as an HTML table.
std::string table_of(const Question& question) {
  std::size_t longest = 0;
  for (const Terms& log : question.logs)
    longest = std::max(longest, log.size());
  std::string table = "<table><tr><th></th>";
  for (std::size_t index = 1; index <= longest; ++index)
    table += "<th>" + std::to_string(index) + "</th>";
  table += "</tr>\n";
  for (std::size_t i = 0; i < question.logs.size(); ++i) {
    table += "<tr><th>" + name_of(i + 1) + "</th>";
    for (Term term : question.logs[i]) {
      table += "<td>" + std::to_string(term) + "</td>";
    }
    table += "</tr>\n";
  }
  return table + "</table>\n";
}

// Returns the HTML of a question's logs and choices, or of its answer.
std::string text_of(const Quiz& quiz, bool is_answer) {
  const auto words_of = [](std::string choice) {
    const std::size_t slash = choice.find('/');
    return slash == std::string::npos
               ? choice
               : "entry " + choice.replace(slash, 1, " of term ");
  };
  if (!is_answer) {
    std::string text = table_of(quiz.answer.asked) + "<p>";
    for (const std::string& choice : quiz.choices)
      text += "<label>☐ " + words_of(choice) + "</label> ";
    return text + "</p>";
  }
  std::vector<std::string> right;
  for (const std::string& choice : quiz.right)
    right.push_back(words_of(choice));
  return "<p>" + (right.empty() ? "none" : list_of(right)) + "</p><pre>" +
         quiz.answer.text() + "</pre>";
}

}  // namespace

std::string text_of(const Exam& exam, const ProgressListener& listener) {
  std::string text = kHead;
  for (unsigned i = 0; i < exam.students; ++i) {
    const unsigned sheet = exam.seed + i;
    const unsigned seed = kFirstSeed + kSeedsPerSheet * (sheet - kFirstSheet);
    text += "<section><h1>Raft, sheet " + std::to_string(sheet);
    text += exam.has_answers ? ": answers</h1>\n" : kSheet;
    for (unsigned number = 0; number < exam.questions; ++number) {
      const Quiz one = quiz(kLevelsInOrder[number % kLevels], seed + number);
      text += "<div><b>" + std::to_string(number + 1) + ". " + one.question +
              "</b>\n<i>" + one.hint + "</i>" + text_of(one, exam.has_answers) +
              "</div>\n";
    }
    text += "</section>\n";
    if ((i + 1) % kSheetsPerReport == 0 && listener) {
      listener("Sheet " + std::to_string(i + 1) + " of " +
               std::to_string(exam.students));
    }
  }
  return text;
}

}  // namespace raft
