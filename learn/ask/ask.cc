// Answers each type of question: see ask.h.
#include "learn/ask/ask.h"

#include <algorithm>

#include "learn/ask/election.h"
#include "learn/ask/history.h"

namespace raft {
namespace {

// next_leaders() explores at most kLeadersMax leaders. Each term adds at most
// kStatesMax states, and once the search has that many in all, it takes only
// one more leader.
constexpr Term kLeadersMax = 3;
constexpr std::size_t kStatesMax = 2000;

// Answers whether one server can commit, if the question names leaders, or else
// whether it can win an election.
Answer about_server(const Question& question, NodeId id) {
  if (!question.leads.empty()) return can_commit_new_entry(question, id);
  const NodeId first = question.after;
  if (first == kNoNode) return election(question, id);
  // The first leader's voters also vote for any server that gets its whole log.
  const Term term = last_term(question.logs) + 1;
  Question then = question;
  then.logs[first - 1].push_back(term);
  then.logs[id - 1] = then.logs[first - 1];
  Answer answer = election(then, id);
  if (!answer.is_yes()) return answer;
  answer = narrate(question,
                   {{.term = term, .leader = first, .logs = then.logs},
                    {.term = term + 1, .leader = id, .logs = then.logs}});
  answer.why = name_of(id) + " can win with the log of " + name_of(first) + ".";
  return answer;
}

// Adds to `leaders` a story for each log with which a server can win `term`,
// which follows the terms that `search` has explored.
void add_leaders(Search search, Term term, std::vector<Story>& leaders) {
  const std::size_t first = search.size();
  search.play({.term = term, .is_last = true});
  for (std::size_t state = first; state < search.size(); ++state)
    leaders.push_back(search.story(state));
}

// Returns stories of the next few leaders. It tries whatever the core lets them
// do, so it soon reaches its limits, and may miss a leader.
std::vector<Story> next_leaders(const Question& question,
                                const ProgressListener& listener,
                                Index applied = 0) {
  std::vector<Story> leaders;
  Search search(question.logs, {.applied = applied, .listener = listener});
  Term first = last_term(question.logs) + 1;
  if (question.after != kNoNode) {
    search.play({.term = first++, .log = question.logs[question.after - 1]},
                kStatesMax);
  }
  bool is_complete = true;
  for (Term term = first; is_complete && term < first + kLeadersMax; ++term) {
    if (term > first) search.play({.term = term - 1}, kStatesMax);
    is_complete = search.size() < kStatesMax && !search.has_given_up();
    add_leaders(search, term, leaders);
  }
  return leaders;
}

struct FutureLeaders {
  std::vector<Story> stories = {};  // each ends with the term of such a leader
  bool is_complete = false;  // false if the search has given up
};

// Finds the leaders of all later terms, as far as they differ in which of the
// question's entries they have.
//
// A server that can't win now must wait until other leaders have overwritten
// the entries that cost it votes. Any entry that a follower stores beyond the
// first only makes its log more up-to-date. So it is enough to try terms that
// only overwrite, and those soon lead to no new state. This argument needs the
// rules of Raft. next_leaders() is for a core that lacks one.
FutureLeaders future_leaders(const Question& question,
                             const ProgressListener& listener) {
  std::vector<Story> leaders = next_leaders(question, listener);
  Search search(question.logs, {.listener = listener});
  Term term = last_term(question.logs) + 1;
  if (question.after != kNoNode) {
    search.play({.term = term++,
                 .only_overwrites = true,
                 .log = question.logs[question.after - 1]});
  }
  for (std::size_t known = 0; known < search.size(); ++term) {
    known = search.size();
    add_leaders(search, term, leaders);
    search.play({.term = term, .only_overwrites = true});
  }
  return {.stories = std::move(leaders), .is_complete = !search.has_given_up()};
}

// Explains why every future leader has the entry, or why each lacks it.
std::string why_always(const Question& question, bool is_there) {
  const Logs& logs = question.logs;
  const std::set<NodeId> holders = holders_of(question.entry, logs);
  if (holders.size() == logs.size())
    return "All servers have it, and no leader deletes it (§5.3).";
  const bool is_majority = AskedCore(logs.size()).wins(holders.size());
  return (is_there ? "" : "Only ") + have(holders, "it") +
         (is_majority ? ", a majority" : "") +
         ". No candidate wins an election " + (is_there ? "without" : "with") +
         " it: other logs are more up-to-date (§5.4.1).";
}

// Answers a question about one entry.
Answer about_entry(const Question& question,
                   const FutureLeaders& leaders,
                   const ProgressListener& listener) {
  // The web page can run a core that lacks a rule of Raft. These logs, like
  // Fig. 8 (b) but longer, lose a committed entry with any such core.
  static const Question probe{.logs = {{1, 2, 2, 2}, {1, 2}, {1}, {1}, {1, 3}},
                              .asks = Asks::kWhatGoesWrong};
  static const bool is_core_safe = answer_to(probe).story.empty();
  const Asks asks = question.asks;
  // "Can it still be committed?" needs a future leader that has the entry. The
  // other questions look for one that lacks it.
  const bool needs_it = asks == Asks::kCommittable;
  const bool is_past = asks == Asks::kApplied || asks == Asks::kAcknowledged;
  const std::vector<Story>& stories = leaders.stories;
  const auto found = std::ranges::find_if(stories, [&](const Story& story) {
    const StoryStep& last = story.back();
    return has_entry(last.logs[last.leader - 1], question.entry) == needs_it;
  });
  const bool is_found = found != stories.end();
  // With a correct core, no server has applied an entry that a future leader
  // can lack. That spares a search of all histories.
  if (is_past && !(is_found && is_core_safe))
    return history_of(question, listener);
  // "No leader can" needs a complete search, unless all servers have the entry.
  const bool is_everywhere =
      holders_of(question.entry, question.logs).size() == question.logs.size();
  if (!is_found && !leaders.is_complete && !is_everywhere)
    return {.error = kTakesTooLong};
  Answer answer{.answer = "No.", .why = why_always(question, !needs_it)};
  if (is_found) {
    const StoryStep& last = found->back();
    answer = narrate(question, *found);
    answer.why = name_of(last.leader) + (needs_it ? " has " : " has no ") +
                 text_of(question.entry) + ", and can lead term " +
                 std::to_string(last.term) + ".";
  }
  if (is_past)
    answer.why += " So no server has applied it (Leader Completeness, Fig. 3).";
  if (is_past || asks == Asks::kSafe) answer.answer = is_found ? "No." : "Yes.";
  return answer;
}

// Answers whether the entry disappears if the question's server leads.
Answer disappears(const Question& question) {
  const Terms& log = question.logs[question.server - 1];
  const bool stays = has_entry(log, question.entry);
  for (NodeId id : question.down) {
    if (!stays && has_entry(question.logs[id - 1], question.entry))
      return {.answer = "It stays.",
              .why = name_of(id) + " has it, and is down."};
  }
  return {
      .answer = stays ? "It stays." : "It disappears.",
      .why =
          name_of(question.server) +
          (stays ? " has it, and a leader never deletes its own entries "
                   "(§5.3)."
                 : " lacks it, and followers delete entries that conflict with "
                   "their leader's log (§5.3).")};
}

// Answers for each entry that the question matches. kWhatIf asks which entries
// disappear if the question's server leads.
Answer about_entries(const Question& question,
                     const ProgressListener& listener) {
  const bool is_what_if = question.asks == Asks::kWhatIf;
  const bool is_now = question.asks == Asks::kLeaderCommitsEntry;
  FutureLeaders leaders;
  if (!is_what_if && !is_now) leaders = future_leaders(question, listener);
  Answer answer;
  std::vector<std::string> found;
  for (const EntryId& entry : question.entries()) {
    Question asked = question;
    asked.entry = entry;
    Answer part = is_what_if ? disappears(asked)
                  : is_now   ? can_commit_now(asked)
                             : about_entry(asked, leaders, listener);
    part.asked = asked;
    if (entry == question.entry || !part.error.empty()) return part;
    if (part.is_yes()) {
      answer.entries.push_back(entry);
      found.push_back(text_of(entry));
    }
    answer.parts.push_back(std::move(part));
  }
  const char* extent = found.size() < answer.parts.size() ? "Only " : "All: ";
  answer.answer = found.empty() ? "None." : extent + list_of(found) + ".";
  if (question.asks == Asks::kApplied)
    answer.why =
        "Applied means committed, and executed already by a state machine.";
  if (!is_what_if) return answer;
  answer.answer = "Every server that is up gets its log.";
  answer.why = found.empty() ? "No entry disappears."
                             : "That removes " + list_of(found) + ".";
  return answer;
}

Answer about_servers(const Question& question) {
  const Asks asks = question.asks;
  const NodeId asked = question.server;
  const auto& leads = question.leads;
  Answer answer;
  for (NodeId id = 1; id <= question.logs.size(); ++id) {
    const bool is_asked =
        asked == kNoNode ? leads.empty() || leads.contains(id) : asked == id;
    if (!is_asked || (asked != id && question.down.contains(id))) continue;
    answer.parts.push_back(about_server(question, id));
    answer.parts.back().asked = question;
    answer.parts.back().asked.server = id;
    if (answer.parts.back().is_yes()) answer.servers.insert(id);
  }
  if (asks == Asks::kWhatIf && !answer.servers.empty())
    return about_entries(question, {});
  if (asks == Asks::kVote) {
    if (!answer.parts.empty()) answer.servers = answer.parts[0].servers;
    answer.answer = names_of(answer.servers) + ".";
  } else if (asked == kNoNode) {
    answer.answer =
        names_of(answer.servers, " or ") +
        (asks == Asks::kLead ? " can lead next." : " can commit a new entry.");
    if (!leads.empty()) answer.why = "Others would have to be elected first.";
  } else {
    answer.answer = !answer.servers.empty() ? "Yes."
                    : asks == Asks::kWhatIf ? kCantLead
                                            : "No.";
    if (!answer.parts.empty()) {
      answer.begin = answer.parts[0].begin;
      answer.story = answer.parts[0].story;
    }
  }
  return answer;
}

// Finds the last entry in the server's log that may have been applied. The
// answer's parts are about that entry, and each one after it.
Answer commit_index(Question question, const ProgressListener& listener) {
  const Terms& log = question.logs[question.server - 1];
  question.asks = Asks::kApplied;
  Answer answer{.answer = "0.",
                .why = "None of its entries can be committed yet."};
  const FutureLeaders leaders = future_leaders(question, listener);
  for (Index index = log.size(); index > 0; --index) {
    question.entry = {index, log[index - 1]};
    Answer part = about_entry(question, leaders, listener);
    part.asked = question;
    if (!part.error.empty()) return part;
    answer.parts.insert(answer.parts.begin(), part);
    if (!part.is_yes()) continue;
    answer.answer = std::to_string(index) + ".";
    answer.why = "That is the last of its entries that may be committed.";
    answer.begin = part.begin;
    answer.story = part.story;
    break;
  }
  return answer;
}

// Answers kWhatGoesWrong, "What can go wrong?": searches for a future leader
// that lacks an applied entry.
Answer what_goes_wrong(const Question& question,
                       const ProgressListener& listener) {
  for (const Story& story : next_leaders(question, listener, kAnyEntry)) {
    const StoryStep& last = story.back();
    if (begins_with(last.logs[last.leader - 1], last.applied)) continue;
    Answer answer = narrate(question, story);
    answer.answer = "A committed entry is lost.";
    answer.why = name_of(last.leader) +
                 " leads without an entry that a server has applied (Leader "
                 "Completeness, Fig. 3).";
    return answer;
  }
  return {.answer = "Nothing.",
          .why = "The search looks up to " + std::to_string(kLeadersMax) +
                 " leaders ahead, and has found no way to lose a committed "
                 "entry."};
}

// Checks that the question's situation can arise, and then answers it.
Answer answer_of_core(const Question& question,
                      const ProgressListener& listener) {
  const Asks asks = question.asks;
  std::string contradiction = contradiction_in(question);
  if (contradiction.empty() && !question.leads.empty()) {
    Question past = question;
    past.entry = {};
    const Answer history = history_of(past, listener);
    if (history.answer == "No.") contradiction = history.why;
  }
  if (!contradiction.empty()) {
    return {.answer = asks == Asks::kArise     ? "No."
                      : question.leads.empty() ? "These logs can't arise."
                                               : "That can't arise.",
            .why = contradiction};
  }
  if (question.after != kNoNode) {
    const Answer first = election(question, question.after);
    if (!first.is_yes())
      return {.answer = name_of(question.after) + " can't lead next.",
              .why = first.why};
  }
  if (asks == Asks::kArise) return history_of(question, listener);
  if (asks == Asks::kWhatGoesWrong) return what_goes_wrong(question, listener);
  if (asks == Asks::kCommitIndex) return commit_index(question, listener);
  return is_about_entries(asks) ? about_entries(question, listener)
                                : about_servers(question);
}

}  // namespace

Answer answer_to(const Question& question, const ProgressListener& listener) {
  Question asked = question;
  // A server that is down now may have been up before, or may come back.
  if (!is_about_servers(question.asks)) asked.down.clear();
  Answer answer = answer_of_core(asked, listener);
  answer.asked = question;
  // The questions about entries before kLeaderCommitsEntry concern the past or
  // future.
  if (question.asks < Asks::kLeaderCommitsEntry &&
      is_about_entries(question.asks) && !question.down.empty())
    answer.why += (answer.why.empty() ? "" : " ") +
                  std::string("A server that is down may come back.");
  return answer;
}

Answer answer_to(const std::string& text, const ProgressListener& listener) {
  Question question;
  const std::string error = read_question(text, question);
  if (!error.empty()) return {.asked = question, .error = error};
  return answer_to(question, listener);
}

std::string Answer::line() const {
  if (is_about_servers(asked.asks) && asked.entry.index == 0) return why;
  return verdict_on_entry(asked, is_yes()) + " " + why;
}

std::string Answer::text() const {
  std::string text =
      text_of(asked) + " " + answer + (why.empty() ? "" : " " + why) + "\n";
  for (const Answer& part : parts) text += "  " + part.line() + "\n";
  if (!story.empty()) text += text_of(begin);
  for (const StoryStep& step : story) {
    text += "Term " + std::to_string(step.term) + ": " + step.text + "\n" +
            text_of(step.logs);
  }
  return text;
}

}  // namespace raft
