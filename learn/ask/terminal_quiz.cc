// Holds the quiz in a terminal: see terminal_quiz.h.
#include "learn/ask/terminal_quiz.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <sstream>
#include <string>

#include "learn/ask/quiz.h"

namespace raft {
namespace {

// These levels ask who can lead (twice), which entries are safe, which ones a
// leader may commit, and which may have been applied.
constexpr unsigned kAskedLevels[] = {1, 4, 6, 11, 8};

void write_wrapped(const std::string& text, std::ostream& output) {
  constexpr std::size_t kWidth = 79;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::size_t space = 0;
    while (line.size() > kWidth &&
           (space = line.rfind(' ', kWidth)) != line.npos) {
      output << line.substr(0, space) << "\n";
      line.erase(0, space + 1);
    }
    output << line << "\n";
  }
}

std::string rows_of(const Logs& logs) {
  std::string rows;
  for (std::size_t i = 0; i < logs.size(); ++i) {
    rows += "  " + name_of(i + 1) + ":";
    for (const Term term : logs[i]) rows += " " + std::to_string(term);
    rows += "\n";
  }
  return rows;
}

std::string listed(const Choices& choices) {
  std::string text;
  for (const std::string& choice : choices) text += " " + choice;
  return choices.empty() ? " none" : text;
}

std::string question_of(const Quiz& quiz) {
  std::string text = rows_of(quiz.answer.asked.logs) + "\n" + quiz.question +
                     " " + quiz.hint +
                     "\nType none, or all that apply:" + listed(quiz.choices);
  if (quiz.choices[0].contains('/')) {
    text += "\n(2/3 is the entry at index 2 that has term 3.)";
  }
  return text;
}

// Parses the learner's line. Returns nullopt unless it has only valid choices,
// or is "none".
std::optional<Choices> choices_in(std::string line, const Quiz& quiz) {
  for (char& letter : line) {
    const auto byte = static_cast<unsigned char>(letter);
    letter = letter == ',' ? ' ' : static_cast<char>(std::toupper(byte));
  }
  std::istringstream words(line);
  Choices chosen;
  for (std::string word; words >> word;) {
    if (std::ranges::count(chosen, word) == 0) chosen.push_back(word);
  }
  if (chosen == Choices{"NONE"}) return Choices();
  const auto is_choice = [&](const std::string& word) {
    return std::ranges::count(quiz.choices, word) > 0;
  };
  if (chosen.empty() || !std::ranges::all_of(chosen, is_choice)) {
    return std::nullopt;
  }
  return chosen;
}

// Prompts until it gets valid choices. Returns nullopt at the end of the input.
std::optional<Choices> read_choices(const Quiz& quiz,
                                    std::istream& input,
                                    std::ostream& output) {
  std::string line;
  while (true) {
    output << "> " << std::flush;
    if (!std::getline(input, line)) return std::nullopt;
    if (auto chosen = choices_in(line, quiz)) return chosen;
    output << "Type some of the choices, such as " << quiz.choices[0]
           << ", or none.\n";
  }
}

std::string explanation_of(const Verdict& verdict, const Quiz& quiz) {
  std::string text = verdict.is_right ? "Right.\n"
                                      : "Not quite. The answer is" +
                                            listed(quiz.right) + ".\n";
  if (!verdict.answer.why.empty()) text += verdict.answer.why + "\n";
  for (const Answer& part : verdict.answer.parts) {
    text += "- " + part.line() + "\n";
  }
  return text;
}

}  // namespace

bool hold_quiz(unsigned seed, std::istream& input, std::ostream& output) {
  output << "Each row is a server's log, and shows the terms of its entries.\n";
  unsigned asked = 0;
  unsigned right = 0;
  for (const unsigned level : kAskedLevels) {
    const Quiz question = quiz(level, seed);
    output << "\nQuestion " << ++asked << " of " << std::size(kAskedLevels)
           << "\n\n";
    write_wrapped(question_of(question), output);
    const std::optional<Choices> chosen = read_choices(question, input, output);
    if (!chosen) return false;
    const Verdict verdict = judge(question, *chosen);
    if (verdict.is_right) ++right;
    write_wrapped(explanation_of(verdict, question), output);
  }
  output << "\n" << right << " of " << asked << " were right.\n";
  return true;
}

}  // namespace raft
