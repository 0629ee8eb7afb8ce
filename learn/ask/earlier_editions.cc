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
Choices best_logs(const Question& drawn, bool by_length) {
  std::map<std::size_t, Choices> ranks;
  for (NodeId id = 1; id <= drawn.logs.size(); ++id) {
    const Terms& log = drawn.logs[id - 1];
    if (!drawn.down.contains(id))
      ranks[by_length ? log.size() : last_term(log)].push_back(name_of(id));
  }
  return ranks.rbegin()->second;
}

// Returns the answers of four rules of thumb: an entry stays if a majority has
// it, if all servers do, if any server does, or if the best log does.
std::vector<Choices> guesses(const Question& drawn, bool is_old) {
  const Logs& logs = drawn.logs;
  const bool is_index = drawn.asks == Asks::kCommitIndex;
  // Whether the choices to return are the entries that disappear, or that stay.
  const bool is_lost = drawn.asks == Asks::kWhatIf && !is_old;
  std::vector<Choices> all;
  // The number of servers that must have an entry. 0 stands for the best log.
  for (const std::size_t least :
       {logs.size() / 2 + 1, logs.size(), std::size_t{1}, std::size_t{0}}) {
    Question asked = drawn;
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
                                 bool is_old,
                                 bool has_trick,
                                 std::mt19937& random) {
  Question drawn{.logs = random_logs(kind, has_trick && !is_old, random),
                 .asks = kind.asks};
  // In the second edition, sometimes too few servers are up for a plain
  // election: one of chapter 6, which has no membership change.
  const bool is_plain = kind.asks == Asks::kLead && kind.chapter == 6;
  const std::size_t down =
      is_old || !is_plain ? kind.down : random() % (kind.down == 0 ? 3 : 4);
  add_conditions(drawn, kind, down, random);
  return drawn;
}

}  // namespace

Quiz earlier_quiz(unsigned level, unsigned seed) {
  std::mt19937 random(seed * kOldLevels + level);
  const Kind& kind = kKinds[level - 1];
  const bool is_old = seed <= kOldSeeds;
  const bool by_length = random() % 2 == 0;
  // The answer that "Can these logs arise?" (kArise) is to have.
  const std::string wanted = random() % 2 == 0 ? "Yes" : "No";
  const bool is_often = random() % 4 > 0;
  // A question with a trick must defeat the rules of thumb.
  const bool needs_trick = is_old ? is_often : wanted == "Yes";
  const bool is_about_safety = kind.asks == Asks::kSafe ||
                               kind.asks == Asks::kApplied ||
                               kind.asks == Asks::kCommitIndex;
  const auto is_guessed = [&](const Question& drawn, const Choices& right) {
    if (drawn.asks == Asks::kLead)
      return are_same(best_logs(drawn, by_length), right);
    std::vector<Choices> wrong = guesses(drawn, is_old);
    if (is_old) wrong.resize(1);
    return std::ranges::any_of(
        wrong, [&](const Choices& one) { return are_same(one, right); });
  };
  // If the choices are servers, each number of correct ones is equally likely.
  const bool is_counted =
      !is_old && (kind.asks == Asks::kLead || kind.asks == Asks::kWhoCommits);
  const std::size_t most = kind.asks == Asks::kLead ? kind.servers : 1;
  const std::size_t count = is_counted ? random() % (most + 1) : 0;
  for (int tries = 1;; ++tries) {
    const Question drawn = random_earlier_question(
        kind, is_old, needs_trick && is_about_safety, random);
    if (needs_trick && drawn.asks == Asks::kApplied) {
      // An unsafe entry was never applied, and safety is much faster to decide.
      Question safe = drawn;
      safe.asks = Asks::kSafe;
      const Choices right = choices_of(answer_to(safe).entries);
      if (is_guessed(safe, right) && tries < kTriesMax) continue;
    }
    Quiz quiz = make_quiz(kind, drawn);
    if (!is_valid_quiz(quiz)) continue;
    const Choices& right = quiz.right;
    bool is_good = true;
    const bool has_empty = std::ranges::count(drawn.logs, Terms()) > 0;
    // Whether some log is empty must not give the answer away, so a coin
    // decides that. `by_length` has no other use here, and serves as the coin.
    if (drawn.asks == Asks::kArise)
      is_good = right.front() == wanted &&
                (is_old || has_empty == by_length || tries > kTriesMax / 2);
    else if (is_counted)
      is_good = right.size() == count;
    else if (needs_trick)
      is_good = !is_guessed(drawn, right);
    else
      is_good = !right.empty();
    if (is_old && drawn.asks != Asks::kArise)
      is_good &= !right.empty() && right.size() < quiz.choices.size();
    if (is_good || tries >= kTriesMax) return quiz;
  }
}

}  // namespace raft
