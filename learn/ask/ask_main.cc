// The program `ask`: answers a question about Raft logs, holds a quiz, or
// prints an exam. See --help.
#include <cstdio>
#include <iostream>
#include <random>
#include <string>

#include "common/program/options.h"
#include "common/program/output.h"
#include "learn/ask/ask.h"
#include "learn/ask/exam.h"
#include "learn/ask/quiz.h"
#include "learn/ask/terminal_quiz.h"

namespace raft {
namespace {

constexpr const char* kAbout =
    "Answers a question about Raft logs: ask \"S1: 1 2 4  S2: 1 2  S3: 1 3\" "
    "\"Who can "
    "lead?\"\nWith --exam, it prints exam sheets as HTML.\n\n";

// RAFT_STAGE is the stage that is being compiled, so every stage has all of
// these options.
const std::vector<OptionSpec> kOptions = {
    {"quiz", "Asks you some questions, and judges your answers.", RAFT_STAGE},
    {"exam QUESTIONS", "Questions on each sheet, up to 100.", RAFT_STAGE},
    {"answers", "Prints the answers to these sheets.", RAFT_STAGE},
    {"seed N",
     "The first sheet's number, from 5000001 to 8000000 (5000001).",
     RAFT_STAGE},
    {"students N", "Number of sheets, up to 500 (1).", RAFT_STAGE},
    {"help", "Prints this help.", RAFT_STAGE}};

// Returns the text to print on stdout.
Result<std::string> run(const Options& options) {
  if (options.has("help")) {
    return help_text(kOptions,
                     RAFT_STAGE,
                     "ask LOGS QUESTION",
                     kAbout + what_can_be_asked());
  }
  if (options.has("quiz")) {
    if (hold_quiz(std::random_device()(), std::cin, std::cout)) return "";
    return failure("the quiz has ended early");
  }
  const auto count = options.number("exam", 0, 1, 100);
  const auto seed =
      options.number("seed", kFirstSheet, kFirstSheet, kLastSheet);
  const auto students = options.number("students", 1, 1, 500);
  for (const auto& one : {count, seed, students}) {
    if (!one) return std::unexpected(one.error());
  }
  if (*count > 0) {
    const Exam exam{.questions = unsigned(*count),
                    .seed = unsigned(*seed),
                    .students = unsigned(*students),
                    .has_answers = options.has("answers")};
    return text_of(exam, [](const std::string& progress) {
      std::fprintf(stderr, "%s\n", progress.c_str());
    });
  }
  std::string question;  // all arguments that are not options
  // An argument with spaces ends its line, so that a question that starts with
  // a number is not read as part of the last log.
  for (const std::string& word : options.words())
    question += word + (word.find(' ') < word.size() ? "\n" : " ");
  const Answer answer = answer_to(question);
  if (!answer.error.empty()) return failure(answer.error);
  return answer.text();
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  using namespace raft;
  const auto options =
      Options::parse(kOptions, RAFT_STAGE, {argv + 1, argv + argc});
  const auto text = options ? run(*options) : std::unexpected(options.error());
  if (text)
    std::fputs(text->c_str(), stdout);
  else
    std::fprintf(stderr, "error: %s\n", text.error().message.c_str());
  return text ? end_output(0) : 2;
}
