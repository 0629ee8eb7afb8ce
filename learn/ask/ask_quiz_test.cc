// The quiz: its questions stay the same, can be answered, and can't be guessed.
#include <algorithm>
#include <map>
#include <sstream>
#include <string>

#include "learn/ask/election.h"
#include "learn/ask/exam.h"
#include "learn/ask/quiz.h"
#include "learn/ask/terminal_quiz.h"
#include "tests/support/test.h"

namespace raft::ask_quiz_test {

// Levels of the quiz.
constexpr unsigned kArise = 5, kSafe = 6, kMembers = 10, kPartitions = 12,
                   kCommitIndex = 13;

// Returns the correct choices of all levels, each level ended by "|".
std::string right_answers(unsigned seed) {
  std::string all;
  for (unsigned level = 1; level <= kLevels; ++level) {
    const Quiz asked = quiz(level, seed);
    CPPUNIT_ASSERT(judge(asked, asked.right).is_right);
    CPPUNIT_ASSERT(!judge(asked, {"none"}).is_right);
    for (const std::string& choice : asked.right) all += choice + " ";
    all += "| ";
  }
  return all;
}

TEST(a_terminal_quiz_asks_again_after_a_typo_and_counts_the_right_answers) {
  // hold_quiz() asks the levels 1, 4, 6, 11 and 8, and returns false if the
  // input ends early. The first four get right answers, and the last a wrong
  // one.
  const unsigned seed = 1;
  std::string typed = "\nS9\n";
  for (const unsigned level : {1U, 4U, 6U, 11U}) {
    const Choices right = quiz(level, seed).right;
    for (const std::string& choice : right) typed += choice + ", ";
    typed += right.empty() ? "None\r\n" : "\r\n";
  }
  const Quiz last = quiz(8, seed);
  std::istringstream too_short(typed);
  std::istringstream all(typed +
                         (last.right.empty() ? last.choices[0] : "none"));
  std::ostringstream output;

  CPPUNIT_ASSERT(!hold_quiz(seed, too_short, output));
  CPPUNIT_ASSERT(hold_quiz(seed, all, output));
  CPPUNIT_ASSERT(output.str().ends_with("4 of 5 were right.\n"));
}

// A link, or a sheet that is reprinted, must have the same question.
TEST(a_seed_determines_its_questions) {
  CPPUNIT_ASSERT_EQUAL(
      std::string("S1 S2 S3 | S1 S4 | 3/2 4/2 4/3 | S2 S4 | Yes | | 1/1 2/3 "
                  "3/4 4/4 | 1/1 2/1 3/2 4/3 5/3 | Yes | S1 S3 S4 | | | 1 | "),
      right_answers(1'000'001'041));
}

TEST(a_sheets_number_determines_its_seed) {
  for (const auto& [sheet, seed] :
       {std::pair(5'000'001U, 1'000'001'000U), {5'027'001U, 1'027'001'000U}}) {
    const std::string page =
        text_of(Exam{.questions = 1, .seed = sheet, .has_answers = true});
    CPPUNIT_ASSERT(page.contains(quiz(1, seed).answer.text()));
  }
}

// A randomly chosen old leader often can't have won its term, and the quiz must
// avoid such questions. Each current leader, in `leads`, is a choice.
TEST(a_question_on_partitions_can_arise_and_has_choices) {
  for (unsigned seed = 1; seed <= 10; ++seed) {
    const Quiz asked = quiz(kPartitions, seed);
    CPPUNIT_ASSERT(asked.answer.answer.ends_with("can commit a new entry."));
    CPPUNIT_ASSERT_EQUAL(asked.answer.asked.leads.size(), asked.choices.size());
  }
}

TEST(no_log_is_empty_while_the_members_change) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    for (const Terms& log : quiz(kMembers, seed).answer.asked.logs)
      CPPUNIT_ASSERT(!log.empty());
  }
}

TEST(each_mistake_has_its_reason) {
  for (const unsigned level : {3U, 4U, kSafe, 11U}) {
    const Quiz asked = quiz(level, 1);

    const Verdict none = judge(asked, {}), all = judge(asked, asked.choices);

    CPPUNIT_ASSERT_EQUAL(asked.right.size(), none.mistakes);
    CPPUNIT_ASSERT_EQUAL(asked.choices.size() - asked.right.size(),
                         all.mistakes);
    for (const Answer& part : all.answer.parts)
      CPPUNIT_ASSERT(!part.why.empty());
  }
}

TEST(a_wrong_commit_index_is_told_which_entries_make_it_wrong) {
  const Quiz asked = quiz(kCommitIndex, 5);
  const auto mistakes_of = [&](const std::string& index) {
    const Verdict verdict = judge(asked, {index});
    std::string all;
    for (std::size_t i = 0; i < verdict.mistakes; ++i) {
      const Answer& part = verdict.answer.parts[i];
      all += std::to_string(part.asked.entry.index) + ": " + part.answer + " ";
    }
    return all;
  };

  CPPUNIT_ASSERT_EQUAL(std::string("3: Yes. "), mistakes_of("1"));
  CPPUNIT_ASSERT_EQUAL(std::string(), mistakes_of("3"));
  CPPUNIT_ASSERT_EQUAL(std::string("4: No. "), mistakes_of("4"));
  CPPUNIT_ASSERT_EQUAL(std::string("4: No. 5: No. "), mistakes_of("5"));
}

// Returns the rules of thumb that answer the quiz correctly. "what 3 have"
// chooses the entries that at least 3 logs hold. This list is independent of
// the rules_of_thumb() that the generator itself avoids.
std::vector<std::string> winners_of(const Quiz& asked) {
  const Logs& logs = asked.answer.asked.logs;
  std::vector<std::string> winners;
  if (asked.answer.asked.asks == Asks::kArise) {
    const bool has_empty = std::ranges::count(logs, Terms()) > 0;
    const bool is_yes = asked.answer.is_yes();
    return {
        is_yes ? "yes" : "no",
        is_yes == has_empty ? "yes if a log is empty" : "no if a log is empty"};
  }
  for (std::size_t count = 1; count <= logs.size() + 1; ++count) {
    const bool wins = std::ranges::all_of(asked.answer.parts, [&](auto& part) {
      const bool is_held = holders_of(part.asked.entry, logs).size() >= count;
      return part.is_yes() == is_held;
    });
    if (wins) winners.push_back("what " + std::to_string(count) + " have");
  }
  return winners;
}

TEST(no_rule_of_thumb_wins_more_than_three_questions_of_five) {
  for (const auto& [level, questions] :
       {std::pair(kArise, 50U), {kSafe, 20U}}) {
    std::map<std::string, unsigned> wins;
    for (unsigned seed = 1; seed <= questions; ++seed) {
      for (const std::string& rule : winners_of(quiz(level, seed)))
        ++wins[rule];
    }
    for (const auto& [rule, count] : wins)
      CPPUNIT_ASSERT_MESSAGE(rule, count <= questions * 3 / 5);
  }
}

}  // namespace raft::ask_quiz_test
