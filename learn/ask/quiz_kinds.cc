// Generates random logs and conditions for each kind of quiz question: see
// quiz_kinds.h.
#include "learn/ask/quiz_kinds.h"

#include <algorithm>
#include <set>

#include "learn/ask/election.h"

namespace raft {
namespace {

// The hint for each type of question, which explains its terms.
constexpr std::pair<Asks, const char*> kHints[] = {
    {Asks::kLead, "A candidate needs the votes of a quorum: a majority."},
    {Asks::kWhatIf,
     "It appends an entry, and replicates its log to every server that is up."},
    {Asks::kSafe, "An entry is safe if every future leader has it."},
    {Asks::kCommittable,
     "A leader, now or in a later term, commits an entry of its own term once "
     "a majority has it, and with it all earlier entries."},
    {Asks::kApplied,
     "A server applies an entry to its state machine only after the entry is "
     "committed."},
    {Asks::kLeaderCommitsEntry,
     "A leader commits an entry of its own term once a majority has it, and "
     "with it all earlier entries."},
    {Asks::kWhoCommits,
     "In this network partition, servers reach only their own side. To commit, "
     "a leader needs a majority that accepts its term."},
    {Asks::kCommitIndex,
     "A server's commit index is the index of the last entry that it knows to "
     "be committed, or 0."},
    {Asks::kArise,
     "Check whether the leader of each term could have won its election."}};

// Simulates kind.terms terms, and returns the logs: see random_logs().
Logs play(const Kind& kind, std::mt19937& random) {
  const bool must_win = kind.asks != Asks::kArise;
  AskedCore core(kind.servers);
  Logs logs(kind.servers);
  for (Term term = 1; term <= kind.terms; ++term) {
    Terms& leader = logs[random() % kind.servers];
    const auto votes = std::ranges::count_if(
        logs, [&](const Terms& log) { return core.votes(log, leader); });
    if (must_win && !core.wins(static_cast<std::size_t>(votes))) continue;
    leader.insert(leader.end(), 1 + random() % 2, term);
    // The first leader usually reaches all servers, so that something is
    // committed.
    const bool reaches_all = term == 1 && must_win && random() % 4 > 0;
    for (Terms& log : logs) {
      const bool is_reached = reaches_all || random() % (must_win ? 2 : 4) == 0;
      if (&log == &leader || !is_reached) continue;
      const std::vector<FollowerState> follower_states =
          core.follower_states(leader, log);
      log = follower_states[reaches_all ? follower_states.size() - 1
                                        : random() % follower_states.size()]
                .log;
    }
  }
  return logs;
}

// True if some server can win without an entry that a majority has.
bool is_tricky(const Logs& logs) {
  const Question question{.logs = logs};
  for (NodeId id = 1; id <= logs.size(); ++id) {
    if (!election(question, id).is_yes()) continue;
    for (const EntryId& entry : question.entries()) {
      const std::set<NodeId> holders = holders_of(entry, logs);
      if (2 * holders.size() > logs.size() && !holders.contains(id))
        return true;
    }
  }
  return false;
}

std::string choice_of(const EntryId& entry) {
  return std::to_string(entry.index) + "/" + std::to_string(entry.term);
}

// Makes the server with the best log the leader of the last term. For
// kWhoCommits, it also adds a partition, and perhaps a stale leader behind it.
void add_leaders(Question& question, std::mt19937& random) {
  const Logs& logs = question.logs;
  const NodeId leader = most_up_to_date(logs);
  question.leads = {{leader, last_term(logs)}};
  if (question.asks == Asks::kLeaderCommitsEntry) return;
  const NodeId old = leader % logs.size() + 1;
  const Term term = std::max<Term>(1, last_term(logs[old - 1]));
  if (term < last_term(logs)) question.leads[old] = term;
  for (NodeId id = 1; id <= logs.size(); ++id) {
    if (id == old || (id != leader && random() % 2 > 0))
      question.apart.insert(id);
  }
}

}  // namespace

Logs random_logs(const Kind& kind, bool has_trick, std::mt19937& random) {
  for (;;) {
    Logs logs = play(kind, random);
    if (!has_trick || is_tricky(logs)) return logs;
  }
}

void add_conditions(Question& question,
                    const Kind& kind,
                    std::size_t down,
                    std::mt19937& random) {
  while (question.down.size() < down)
    question.down.insert(1 + random() % kind.servers);
  if (kind.asks == Asks::kWhatIf || kind.asks == Asks::kCommitIndex)
    question.server = 1 + random() % kind.servers;
  if (kind.asks == Asks::kLeaderCommitsEntry || kind.asks == Asks::kWhoCommits)
    add_leaders(question, random);
  // Chapter 8 asks about a membership change: the old members, then the new.
  if (kind.chapter == 8) question.members = {{1, 2, 3}, {3, 4, 5}};
}

Quiz make_quiz(const Kind& kind, const Question& question) {
  Quiz quiz{.chapter = kind.chapter,
            .question = text_of(question),
            .answer = answer_to(question)};
  if (kind.asks == Asks::kWhatIf) quiz.question += " Which entries disappear?";
  if (kind.asks == Asks::kApplied)
    quiz.question += " Only these can be in a snapshot.";
  for (const auto& [asks, hint] : kHints) {
    if (asks == kind.asks) quiz.hint = hint;
  }
  const std::string& given = quiz.answer.answer;
  if (kind.asks == Asks::kArise) {
    quiz.choices = {"Yes", "No"};
    quiz.right = {given.substr(0, given.size() - 1)};  // without the full stop
  } else if (kind.asks == Asks::kCommitIndex) {
    for (Index i = 0; i <= question.logs[question.server - 1].size(); ++i)
      quiz.choices.push_back(std::to_string(i));
    quiz.right = {given.substr(0, given.size() - 1)};
  } else {
    for (const Answer& part : quiz.answer.parts) {
      quiz.choices.push_back(choice_of(part));
      if (part.is_yes()) quiz.right.push_back(choice_of(part));
    }
  }
  return quiz;
}

bool is_valid_quiz(const Quiz& quiz) {
  // A situation that can't arise has no parts, and so no choices.
  return !quiz.choices.empty() && quiz.answer.answer != kCantLead &&
         std::ranges::all_of(quiz.right, [&](const std::string& one) {
           return std::ranges::count(quiz.choices, one) > 0;
         });
}

std::string choice_of(const Answer& part) {
  const Question& asked = part.asked;
  return asked.entry.index > 0 ? choice_of(asked.entry) : name_of(asked.server);
}

Choices choices_of(const std::vector<EntryId>& entries) {
  Choices choices;
  for (const EntryId& entry : entries) choices.push_back(choice_of(entry));
  return choices;
}

bool are_same(const Choices& some, const Choices& others) {
  return std::set(some.begin(), some.end()) ==
         std::set(others.begin(), others.end());
}

}  // namespace raft
