// The kinds of questions in the quiz, and the steps that generate one. Links
// and printed sheets depend on the exact order in which these functions use
// random numbers.
#pragma once

#include <random>
#include <string>
#include <vector>

#include "learn/ask/quiz.h"

namespace raft {

struct Kind {
  unsigned chapter = 0;  // the course's chapter on this topic
  Asks asks = Asks::kLead;
  std::size_t servers = 0;
  Term terms = 0;  // the number of terms to simulate
  std::size_t down = 0;  // the number of servers that are down
};

// The kind of each level, from level 1 on.
constexpr Kind kKinds[kLevels] = {
    // chapter, asks, servers, terms, down
    {6, Asks::kLead, 3, 3, 0},
    {6, Asks::kLead, 5, 4, 0},
    {6, Asks::kWhatIf, 5, 3, 0},
    {6, Asks::kLead, 5, 4, 2},
    {6, Asks::kArise, 3, 4, 0},
    {6, Asks::kSafe, 5, 4, 0},
    {6, Asks::kCommittable, 5, 4, 0},
    {7, Asks::kApplied, 5, 4, 0},
    {6, Asks::kArise, 5, 5, 0},
    {8, Asks::kLead, 5, 4, 0},
    {6, Asks::kLeaderCommitsEntry, 5, 4, 0},
    {6, Asks::kWhoCommits, 5, 4, 0},
    {6, Asks::kCommitIndex, 5, 4, 0},
};

// Returns random logs. In each term, a random server leads if it can win,
// appends a few entries, and replicates part of its log to some servers. For
// kArise it need not win, so the logs satisfy Log Matching, but may have no
// history. With `has_trick`, some server can lead without an entry that a
// majority has, as in Fig. 8 (c).
Logs random_logs(const Kind& kind, bool has_trick, std::mt19937& random);

// Adds the random details that the kind needs: `down` servers that are down,
// the server that is asked about, the leaders, a partition, and the members.
void add_conditions(Question& question,
                    const Kind& kind,
                    std::size_t down,
                    std::mt19937& random);

// Returns the quiz for a question: its text, choices and correct answer.
Quiz make_quiz(const Kind& kind, const Question& question);

// True if the quiz can be asked: its situation can arise, and its answer is
// among its choices.
bool is_valid_quiz(const Quiz& quiz);

// Returns the choice that a part of an answer is about: "S1" or "2/3".
std::string choice_of(const Answer& part);
Choices choices_of(const std::vector<EntryId>& entries);

// True if both have the same choices, in any order.
bool are_same(const Choices& some, const Choices& others);

}  // namespace raft
