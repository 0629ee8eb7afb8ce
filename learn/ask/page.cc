// Converts answers and quiz questions to JSON. page.h lists the fields.
#include "learn/ask/page.h"

#include <algorithm>
#include <optional>
#include <sstream>
#include <utility>

#include "common/json_writer.h"
#include "learn/ask/quiz.h"

namespace raft {
namespace {

std::string json_of(Term term) {
  return std::to_string(term);
}

// REQUIRES: the word needs no escaping.
std::string json_of(const std::string& word) {
  return '"' + word + '"';
}

std::string json_of(const std::pair<const NodeId, Term>& one) {
  return "[" + json_of(one.first) + "," + json_of(one.second) + "]";
}

std::string json_of(const auto& all) {
  std::string json;
  for (const auto& one : all) json += (json.empty() ? "" : ",") + json_of(one);
  return "[" + json + "]";
}

void add(JsonWriter& json, const Question& question, const std::string& text) {
  json.add_json("logs", json_of(question.logs))
      .add_json("down", json_of(question.down))
      .add_json("apart", json_of(question.apart))
      .add_json("leads", json_of(question.leads))
      .add_json("members", json_of(question.members))
      .add("after", question.after)
      .add("question", text);
}

void add(JsonWriter& json, const Answer& answer) {
  add(json, answer.asked, text_of(answer.asked));
  if (!answer.error.empty()) {
    json.add("error", answer.error);
    return;
  }
  std::vector<JsonWriter> lines, story;
  // The page can play a server's election in a simulated cluster, but only
  // without a joint configuration (`members`), a partition (`apart`) or an
  // earlier leader (`after`). The types up to kWhatIf are about an election.
  const Question& asked = answer.asked;
  const bool is_played = asked.members.empty() && asked.apart.empty() &&
                         asked.after == kNoNode && asked.asks <= Asks::kWhatIf;
  for (const Answer& part : answer.parts) {
    lines.push_back(
        JsonWriter()
            .add("text", part.line())
            .add("is_yes", part.is_yes())
            .add("server", is_played ? part.asked.server : kNoNode));
  }
  for (const StoryStep& step : answer.story) {
    story.push_back(JsonWriter()
                        .add("term", step.term)
                        .add("leader", step.leader)
                        .add("text", step.text)
                        .add_json("logs", json_of(step.logs)));
  }
  json.add("answer", answer.answer)
      .add("why", answer.why)
      .add_objects("lines", lines)
      .add_json("begin", json_of(answer.begin))
      .add_objects("story", story);
}

// REQUIRES: the text begins with "quiz ".
std::string quiz_page(const std::string& text) {
  const std::size_t colon = text.find(':');
  const bool is_answered = colon != std::string::npos;
  std::istringstream numbers(text.substr(0, colon).substr(5));
  unsigned level = 0, seed = 0;
  numbers >> level >> seed;
  // The page first asks for a question, and then has it graded. So this caches
  // the latest one.
  static std::optional<std::string> latest;
  static Quiz quiz;
  if (std::exchange(latest, numbers.str()) != numbers.str())
    quiz = raft::quiz(std::clamp(level, 1U, kLevels), seed);
  JsonWriter json;
  if (!is_answered) {
    add(json, quiz.answer.asked, quiz.question);
    json.add("chapter", quiz.chapter)
        .add("hint", quiz.hint)
        .add_json("choices", json_of(quiz.choices));
    return json.text();
  }
  std::istringstream words(text.substr(colon + 1));
  Choices chosen;
  for (std::string word; words >> word;) chosen.push_back(word);
  const Verdict verdict = judge(quiz, chosen);
  json.add("is_right", verdict.is_right)
      .add_json("right", json_of(quiz.right))
      .add("mistakes", verdict.mistakes);
  add(json, verdict.answer);
  return json.text();
}

}  // namespace

std::string page_answer(const std::string& text,
                        const ProgressListener& listener) {
  if (text.starts_with("quiz ")) return quiz_page(text);
  JsonWriter json;
  add(json, answer_to(text, listener));
  return json.text();
}

}  // namespace raft
