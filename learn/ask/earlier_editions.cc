// Generates the quiz questions of earlier editions. Old links depend on the
// exact sequence of random numbers here: see earlier_editions.h.
#include "learn/ask/earlier_editions.h"

#include <algorithm>
#include <map>

#include "learn/ask/election.h"
#include "learn/ask/quiz_kinds.h"

namespace raft {
namespace {

constexpr int kTriesMax = 200;

// Returns the servers that are up and have the longest log, or unless
// `by_length` the latest last term.
Choices best_logs(const Question& question, bool by_length) {
  std::map<std::size_t, Choices> ranks;
  for (NodeId id = 1; id <= question.logs.size(); ++id) {
    const Terms& log = question.logs[id - 1];
    if (!question.down.contains(id))
      ranks[by_length ? log.size() : last_term(log)].push_back(name_of(id));
  }
  return ranks.rbegin()->second;
}

// Returns the answers of four rules of thumb: an entry stays if a majority has
// it, if all servers do, if any server does, or if the best log does.
std::vector<Choices> guesses(const Question& question, bool is_first_edition) {
  const Logs& logs = question.logs;
  const bool is_index = question.asks == Asks::kCommitIndex;
  // Whether the choices to return are the entries that disappear, or that stay.
  const bool is_lost = question.asks == Asks::kWhatIf && !is_first_edition;
  std::vector<Choices> all;
  // The number of servers that must have an entry. 0 stands for the best log.
  for (const std::size_t least :
       {logs.size() / 2 + 1, logs.size(), std::size_t{1}, std::size_t{0}}) {
    Question asked = question;
    // To list only this server's entries.
    if (is_index) asked.asks = Asks::kSafe;
    std::vector<EntryId> entries = asked.entries();
    std::erase_if(entries, [&](const EntryId& entry) {
      const std::set<NodeId> holders = holders_of(entry, logs);
      return is_lost == (least > 0 ? holders.size() >= least
                                   : holders.contains(most_up_to_date(logs)));
    });
    all.push_back(is_index ? Choices{std::to_string(entries.size())}
                           : choices_of(entries));
  }
  return all;
}

// Returns random logs and conditions.
Question random_earlier_question(const Kind& kind,
                                 bool is_first_edition,
                                 bool has_trick,
                                 std::mt19937& random) {
  Question question{
      .logs = random_logs(kind, has_trick && !is_first_edition, random),
      .asks = kind.asks};
  // In the second edition, sometimes too few servers are up for a plain
  // election: one of chapter 6, which has no membership change.
  const bool is_plain = kind.asks == Asks::kLead && kind.chapter == 6;
  const std::size_t down = is_first_edition || !is_plain
                               ? kind.down
                               : random() % (kind.down == 0 ? 3 : 4);
  add_conditions(question, kind, down, random);
  return question;
}

}  // namespace

Quiz earlier_quiz(unsigned level, unsigned seed) {
  std::mt19937 random(seed * kFirstEditionLevels + level);
  const Kind& kind = kKinds[level - 1];
  const bool is_first_edition = seed <= kFirstEditionSeeds;
  const bool by_length = random() % 2 == 0;
  // The answer that "Can these logs arise?" (kArise) is to have.
  const std::string wanted = random() % 2 == 0 ? "Yes" : "No";
  const bool is_often = random() % 4 > 0;
  // A question with a trick must defeat the rules of thumb.
  const bool needs_trick = is_first_edition ? is_often : wanted == "Yes";
  const bool is_about_safety = kind.asks == Asks::kSafe ||
                               kind.asks == Asks::kApplied ||
                               kind.asks == Asks::kCommitIndex;
  const auto is_guessed = [&](const Question& question, const Choices& right) {
    if (question.asks == Asks::kLead)
      return are_same(best_logs(question, by_length), right);
    std::vector<Choices> wrong = guesses(question, is_first_edition);
    if (is_first_edition) wrong.resize(1);
    return std::ranges::any_of(
        wrong, [&](const Choices& one) { return are_same(one, right); });
  };
  // If the choices are servers, each number of correct ones is equally likely.
  const bool is_counted = !is_first_edition && (kind.asks == Asks::kLead ||
                                                kind.asks == Asks::kWhoCommits);
  const std::size_t most = kind.asks == Asks::kLead ? kind.servers : 1;
  const std::size_t count = is_counted ? random() % (most + 1) : 0;
  for (int tries = 1;; ++tries) {
    const Question question = random_earlier_question(
        kind, is_first_edition, needs_trick && is_about_safety, random);
    if (needs_trick && question.asks == Asks::kApplied) {
      // An unsafe entry was never applied, and safety is much faster to decide.
      Question safe = question;
      safe.asks = Asks::kSafe;
      const Choices right = choices_of(answer_to(safe).entries);
      if (is_guessed(safe, right) && tries < kTriesMax) continue;
    }
    Quiz quiz = make_quiz(kind, question);
    if (!is_valid_quiz(quiz)) continue;
    const Choices& right = quiz.right;
    bool is_good = true;
    const bool has_empty = std::ranges::count(question.logs, Terms()) > 0;
    // Whether some log is empty must not give the answer away, so a coin
    // decides that. `by_length` has no other use here, and serves as the coin.
    if (question.asks == Asks::kArise)
      is_good =
          right.front() == wanted &&
          (is_first_edition || has_empty == by_length || tries > kTriesMax / 2);
    else if (is_counted)
      is_good = right.size() == count;
    else if (needs_trick)
      is_good = !is_guessed(question, right);
    else
      is_good = !right.empty();
    if (is_first_edition && question.asks != Asks::kArise)
      is_good &= !right.empty() && right.size() < quiz.choices.size();
    if (is_good || tries >= kTriesMax) return quiz;
  }
}

}  // namespace raft
