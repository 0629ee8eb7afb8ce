// Searches for a history of terms that leads to a question's logs: see
// history.h.
#include "learn/ask/history.h"

#include <algorithm>
#include <map>
#include <set>

#include "learn/ask/election.h"

namespace raft {
namespace {

// Limits on the states that one term may add: for a quick search, and a full
// one.
constexpr std::size_t kFewStates = 500;
constexpr std::size_t kAllStates = SIZE_MAX;

// Returns the terms to search: those that the logs and the leaders reveal. A
// leader may also have replicated older entries, and left none of its own. So
// two optional terms follow each known one.
std::vector<TermSpec> terms_to_search(const Question& question) {
  std::map<Term, TermSpec> all;
  const auto add = [&](Term term, const Terms& log) {
    for (Term later : {term + 1, term + 2})
      all.try_emplace(later, TermSpec{.term = later, .is_optional = true});
    const auto entries = std::max<std::size_t>(
        1, static_cast<std::size_t>(std::ranges::count(log, term)));
    all[term] = {
        .term = term,
        .entries = std::max(all[term].entries, entries),
        .log = Terms(log.begin(), std::ranges::lower_bound(log, term))};
  };
  for (const Terms& log : question.logs) {
    for (Term term : log) add(term, log);
  }
  for (const auto& [leader, term] : question.leads)
    add(term, question.logs[leader - 1]);
  std::vector<TermSpec> specs;
  for (const auto& [term, spec] : all) specs.push_back(spec);
  return specs;
}

// Returns the logs that must exist at the end of `term`, because no server
// could get them later: they are not a prefix of a later leader's log, nor of
// another log in the question.
std::vector<Terms> needed_after(Term term,
                                const Logs& logs,
                                const std::vector<TermSpec>& specs) {
  std::set<Terms> needed(logs.begin(), logs.end());
  std::erase_if(needed, [&](const Terms& log) {
    const auto has_more = [&](const Terms& other) {
      return other != log && begins_with(other, log);
    };
    const auto comes_later = [&](const TermSpec& spec) {
      return spec.term > term && spec.log && begins_with(*spec.log, log);
    };
    return log.empty() || log.back() > term ||
           std::ranges::any_of(logs, has_more) ||
           std::ranges::any_of(specs, comes_later);
  });
  return {needed.begin(), needed.end()};
}

// Explains why no majority can vote for the term's leader, assuming that each
// server already had the older entries of its log. Returns "" if a majority
// can.
std::string why_not_elected(const Question& question, const TermSpec& spec) {
  if (!spec.log) return "";
  const Logs& logs = question.logs;
  const AskedCore core(logs.size());
  // The servers that refuse their vote, and those that still lead an earlier
  // term, and so can't have taken part.
  std::set<NodeId> ahead, absent;
  for (NodeId id = 1; id <= logs.size(); ++id) {
    const Terms& log = logs[id - 1];
    const Terms older(log.begin(), std::ranges::lower_bound(log, spec.term));
    if (!core.votes(older, *spec.log))
      ahead.insert(id);
    else if (question.leads.contains(id) && question.leads.at(id) < spec.term)
      absent.insert(id);
  }
  if (core.wins(logs.size() - ahead.size() - absent.size())) return "";
  std::vector<std::string> reasons;
  if (!ahead.empty())
    reasons.push_back(have(ahead, "a more up-to-date log from earlier terms"));
  for (NodeId id : absent)
    reasons.push_back(name_of(id) + " still leads an earlier term");
  const std::size_t size = spec.log->size();
  return "The leader of term " + std::to_string(spec.term) + " began with " +
         (size == 0   ? "an empty log"
          : size == 1 ? "one entry"
                      : std::to_string(size) + " entries") +
         ". But " + list_of(reasons, ", and ") +
         ". So no majority can have voted for it (§5.4.1).";
}

// Permutes the servers of a story so that it ends with exactly `logs`.
void rename(Story& story, const Logs& logs) {
  for (std::size_t to = 0; to < logs.size(); ++to) {
    std::size_t from = to;
    while (story.back().logs[from] != logs[to]) ++from;
    for (StoryStep& step : story) {
      std::swap(step.logs[from], step.logs[to]);
      if (step.leader == from + 1)
        step.leader = to + 1;
      else if (step.leader == to + 1)
        step.leader = from + 1;
    }
  }
}

// Returns a sentence on the first leader in the story that could commit the
// entry.
std::string who_committed(const EntryId& applied, const Story& story) {
  const StoryStep& step =
      *std::ranges::find_if(story, [&](const StoryStep& one) {
        return one.applied.size() >= applied.index;
      });
  return name_of(step.leader) + " may have committed it in term " +
         std::to_string(step.term) + ", when " +
         names_of(holders_of(applied, step.logs)) + " had it" +
         (step.term == applied.term
              ? " (§5.3)."
              : ", and a majority had an entry of that term (§5.4.2).");
}

// Searches for a history. Unlike history_of(), it does not explain a "No.".
Answer find_history(const Question& question,
                    const ProgressListener& listener) {
  const Logs& logs = question.logs;
  const EntryId& applied = question.entry;
  Question new_cluster = question;
  new_cluster.logs.assign(logs.size(), {});
  std::vector<TermSpec> specs = terms_to_search(question);
  if (specs.empty()) return narrate(new_cluster, {});
  // A server's log matters only if it is in the question, or a leader starts
  // with it.
  std::set<Terms> useful(logs.begin(), logs.end());
  for (TermSpec& spec : specs) {
    if (spec.log) useful.insert(*spec.log);
    spec.needed = needed_after(spec.term, logs, specs);
    for (const auto& [leader, term] : question.leads) {
      if (term >= spec.term) continue;
      // A server that still leads an earlier term has taken no part in this
      // one. If the question is whether it can commit now, the commits of later
      // leaders don't count.
      spec.absent.push_back(logs[leader - 1]);
      spec.commits = question.asks != Asks::kLeaderCommitsEntry;
    }
  }
  Term last = 0;  // the latest term of a leader that the question names
  for (const auto& [leader, term] : question.leads) last = std::max(last, term);
  if (last >= last_term(logs))  // No later leader has existed.
    std::erase_if(specs, [&](const TermSpec& one) { return one.term > last; });
  Terms applied_prefix;  // the log up to the entry that must have been applied
  for (const Terms& log : logs) {
    if (has_entry(log, applied)) applied_prefix = log;
  }
  applied_prefix.resize(applied.index);
  // A few states for each term are usually enough to find a history.
  for (const std::size_t states_max : {kFewStates, kAllStates}) {
    Search search(
        new_cluster.logs,
        {.applied = applied.index,
         .is_kept = [&](const Terms& log) { return useful.contains(log); },
         .listener = listener});
    for (const TermSpec& spec : specs) {
      const std::size_t before = search.size();
      search.play(spec, states_max);
      if (search.has_given_up()) return {.error = kTakesTooLong};
      if (search.size() == before && !spec.is_optional) break;
      const std::size_t found = search.find(logs, applied_prefix);
      if (found == search.size() || spec.term < last) continue;
      Story story = search.story(found);
      rename(story, logs);
      Answer answer = narrate(new_cluster, std::move(story));
      answer.why = applied.index > 0
                       ? who_committed(applied, answer.story)
                       : "Each leader gets a majority of votes, and crashes "
                         "before more of its log is replicated (§5.2).";
      return answer;
    }
  }
  return {.answer = "No."};
}

// Changes the question as if no server had won the term.
void remove_term(Question& question, Term term) {
  for (Terms& log : question.logs)
    log.erase(std::ranges::find(log, term), log.end());
  std::erase_if(question.leads,
                [&](const auto& leader) { return leader.second == term; });
}

// Explains why the logs can't arise: some leader can't have had a majority. But
// a leader that seems to lack one may have had it, if its voters got their
// older entries only later. So this goes back from the latest suspect, and
// blames an earlier one only if the logs are still impossible without the terms
// of the later suspects.
std::string why_impossible(Question question,
                           const ProgressListener& listener) {
  std::string why = "No history leads to these logs.";
  const Question asked = question;
  const std::vector<TermSpec> specs = terms_to_search(asked);
  Term blamed = 0;
  for (auto spec = specs.rbegin(); spec != specs.rend(); ++spec) {
    const std::string reason = why_not_elected(asked, *spec);
    if (reason.empty()) continue;
    if (blamed > 0) {
      remove_term(question, blamed);
      if (find_history(question, listener).answer != "No.") break;
    }
    blamed = spec->term;
    why = reason;
  }
  return why;
}

}  // namespace

Answer history_of(const Question& question, const ProgressListener& listener) {
  Answer answer = find_history(question, listener);
  if (answer.answer != "No.") return answer;
  Question logs_only = question;
  logs_only.entry = {};
  const bool can_arise = question.entry.index > 0 &&
                         find_history(logs_only, listener).answer != "No.";
  answer.why =
      can_arise
          ? "In no history of these logs did a leader know that a majority had "
            "both it and an entry of the leader's own term (§5.4.2)."
          : why_impossible(logs_only, listener);
  return answer;
}

std::string contradiction_in(const Question& question) {
  const Logs& logs = question.logs;
  std::set<Term> led;
  for (const auto& [leader, term] : question.leads) {
    if (!led.insert(term).second)
      return "A term has one leader at most (Election Safety, §5.2).";
    const auto own = std::ranges::count(logs[leader - 1], term);
    for (const Terms& log : logs) {
      if (std::ranges::count(log, term) > own) {
        return name_of(leader) + " lacks an entry of term " +
               std::to_string(term) +
               ", and a leader never deletes its own entries (§5.3).";
      }
    }
  }
  // For each term, the log before its first entry.
  std::map<Term, Terms> before;
  for (const Terms& log : logs) {
    if (!std::ranges::is_sorted(log)) {
      return "Terms never decrease along a log: a leader only "
             "appends entries of its own term (§5.3).";
    }
    for (auto entry = log.begin(); entry != log.end();
         entry = std::ranges::upper_bound(log, *entry)) {
      const Terms start(log.begin(), entry);
      if (before.emplace(*entry, start).first->second == start) continue;
      return "Term " + std::to_string(*entry) +
             " had one leader, with one log. But the logs differ before the "
             "first entry of "
             "that term (Log Matching, §5.3).";
    }
  }
  return "";
}

}  // namespace raft
