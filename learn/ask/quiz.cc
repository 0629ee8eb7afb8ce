// Generates and grades the questions of the quiz: see quiz.h. It prefers
// questions that defeat the rules of thumb (rules_of_thumb.h).
#include "learn/ask/quiz.h"

#include <algorithm>
#include <map>
#include <random>
#include <set>

#include "learn/ask/election.h"
#include "learn/ask/quiz_kinds.h"
#include "learn/ask/rules_of_thumb.h"

namespace raft {
namespace {

// A question, and the positions of the rules of thumb that answer it correctly.
struct Candidate {
  Quiz quiz = {};
  std::vector<std::size_t> winners = {};
};

// True if the logs have so many branches that only their elections decide
// whether they can arise. With fewer branches they nearly always can. With
// more, or if all branches start at index 1, they can't. A branch is a log that
// no other log extends.
bool is_close_call(const Logs& logs) {
  std::set<Terms> branches;
  std::set<Term> first_terms;
  for (const Terms& log : logs) {
    const bool goes_on = std::ranges::any_of(logs, [&](const Terms& other) {
      return other != log && begins_with(other, log);
    });
    if (!goes_on) branches.insert(log);
    if (!log.empty()) first_terms.insert(log.front());
  }
  return branches.size() == logs.size() / 2 + 2 &&
         first_terms.size() < branches.size();
}

// True if answering this kind of question needs a search of future terms.
bool is_slow(const Kind& kind) {
  return kind.asks == Asks::kSafe || kind.asks == Asks::kCommittable ||
         kind.asks == Asks::kApplied || kind.asks == Asks::kCommitIndex;
}

// True if some log has an entry at an index where a majority has an entry of a
// later term.
bool has_stale_entry(const Logs& logs) {
  return std::ranges::any_of(
      Question{.logs = logs}.entries(), [&](const EntryId& entry) {
        return 2 * holders_of(entry, logs).size() > logs.size() &&
               std::ranges::any_of(logs, [&](const Terms& log) {
                 return log.size() >= entry.index &&
                        log[entry.index - 1] < entry.term;
               });
      });
}

// Returns random logs and conditions, such as which servers are down.
Question random_question(Kind kind, std::mt19937& random) {
  // The logs result from simulating this many terms.
  if (kind.asks == Asks::kArise) kind.terms = 6;
  // Random logs seldom show the cases in which counting replicas misleads. So a
  // quarter of the questions is forced to have each of two such cases.
  const auto special_case = is_slow(kind) ? 1 + random() % 4 : 0;
  const bool has_trick = special_case == 1, is_stale = special_case == 2;
  Question question{.asks = kind.asks};
  do {
    question.logs = random_logs(kind, has_trick, random);
  } while (is_stale && !has_stale_entry(question.logs));
  // Usually few servers are down, and sometimes too many for a quorum. Chapter
  // 6 is on elections; chapter 8's kLead is about a membership change instead.
  std::size_t down = 0;
  if (kind.asks == Asks::kLead && kind.chapter == 6)
    down = kind.down / 2 + std::min({random() % 3, random() % 3});
  if (kind.asks == Asks::kWhatIf) down = random() % 2;
  add_conditions(question, kind, down, random);
  // `apart` is the side of a network partition that the question's text names.
  // It should be either side equally often.
  if (!question.apart.empty() && random() % 2 == 0) {
    for (NodeId id = 1; id <= kind.servers; ++id) {
      if (question.apart.erase(id) == 0) question.apart.insert(id);
    }
  }
  return question;
}

// Generates two questions, and returns the one on which the rules of thumb
// disagree more.
Question random_disputed_question(const Kind& kind, std::mt19937& random) {
  std::vector<Question> questions(2);
  for (Question& one : questions) one = random_question(kind, random);
  return std::ranges::max(questions, {}, [](const Question& one) {
    const std::vector<Choices> answers = rules_of_thumb(one);
    return std::set(answers.begin(), answers.end()).size();
  });
}

// Returns a valid question with at least two choices.
Candidate random_candidate(const Kind& kind, std::mt19937& random) {
  for (;;) {
    const Question question = is_slow(kind)
                                  ? random_disputed_question(kind, random)
                                  : random_question(kind, random);
    if (question.asks == Asks::kArise && !is_close_call(question.logs))
      continue;
    // A membership change needs a configuration entry. An empty log has none.
    if (!question.members.empty() &&
        std::ranges::count(question.logs, Terms()) > 0)
      continue;
    Candidate candidate{.quiz = make_quiz(kind, question)};
    if (!is_valid_quiz(candidate.quiz) || candidate.quiz.choices.size() < 2)
      continue;
    const std::vector<Choices> answers = rules_of_thumb(question);
    for (std::size_t rule = 0; rule < answers.size(); ++rule) {
      if (are_same(answers[rule], candidate.quiz.right))
        candidate.winners.push_back(rule);
    }
    return candidate;
  }
}

// Picks a question that no rule of thumb answers reliably, by multiplicative
// weights. Each round picks the question whose winning rules weigh least, and
// doubles their weights. So no rule wins much more than half of the rounds.
// Returns the pick of a random round.
Quiz outplay_rules(const std::vector<Candidate>& candidates,
                   std::mt19937& random) {
  std::map<std::size_t, unsigned> wins;  // by rule
  const auto weight_of = [&](const Candidate& candidate) {
    std::uint64_t weight = 0;
    for (const std::size_t rule : candidate.winners)
      weight += std::uint64_t{1} << wins[rule];
    return weight;
  };
  for (auto rounds = 24 + random() % 16;; --rounds) {
    const Candidate& picked =
        *std::ranges::min_element(candidates, {}, weight_of);
    if (rounds == 0) return picked.quiz;
    for (const std::size_t rule : picked.winners) ++wins[rule];
  }
}

// True if the learner's choices say yes to the server or entry of `part`.
bool is_claimed(const Answer& part, const Quiz& quiz, const Choices& chosen) {
  if (quiz.answer.asked.asks != Asks::kCommitIndex)
    return std::ranges::count(chosen, choice_of(part)) > 0;
  // A commit index claims each entry up to it. The choices are 0, 1, 2...
  const auto from =
      quiz.choices.begin() + std::ptrdiff_t(part.asked.entry.index);
  return std::find_first_of(
             from, quiz.choices.end(), chosen.begin(), chosen.end()) !=
         quiz.choices.end();
}

}  // namespace

Quiz quiz(unsigned level, unsigned seed) {
  // The C++ standard specifies mt19937's output, but not that of its
  // distributions. So the quiz uses %, and is the same on every platform.
  std::mt19937 random(seed * kLevels + level);
  const Kind& kind = kKinds[level - 1];
  // A kind with few possible answers needs many candidates to beat every rule.
  const bool needs_many = kind.asks == Asks::kArise || kind.asks == Asks::kLead;
  std::vector<Candidate> candidates(needs_many ? 48 : is_slow(kind) ? 8 : 16);
  for (Candidate& one : candidates) one = random_candidate(kind, random);
  return outplay_rules(candidates, random);
}

Verdict judge(const Quiz& quiz, const Choices& chosen) {
  Verdict verdict{.answer = quiz.answer};
  std::vector<Answer>& parts = verdict.answer.parts;
  const auto is_chosen = [&](const Answer& part) {
    return is_claimed(part, quiz, chosen);
  };
  std::erase_if(parts, [&](const Answer& part) {
    return !is_chosen(part) && !part.is_yes();
  });
  // Clang 14 can't compile std::ranges::stable_partition().
  const auto others = std::stable_partition(
      parts.begin(), parts.end(), [&](const Answer& part) {
        return is_chosen(part) != part.is_yes();
      });
  verdict.mistakes = static_cast<std::size_t>(others - parts.begin());
  verdict.is_right = are_same(chosen, quiz.right);
  if (verdict.mistakes > 0) {
    // Demonstrates the first mistake.
    verdict.answer.begin = parts[0].begin;
    verdict.answer.story = parts[0].story;
  }
  return verdict;
}

}  // namespace raft
