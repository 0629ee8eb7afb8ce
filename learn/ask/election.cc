// Decides and explains elections and commits: see election.h.
#include "learn/ask/election.h"

#include <algorithm>
#include <map>

#include "learn/ask/history.h"

namespace raft {
namespace {

// Returns what the voter has that makes it reject the candidate.
std::string reason_against(const Terms& candidate, const Terms& voter) {
  if (last_term(voter) > last_term(candidate))
    return "a later last term (§5.4.1)";
  return voter.size() > candidate.size() ? "a longer log (§5.4.1)"
                                         : "another reason to refuse";
}

// True if both servers are up, and on the same side of any partition.
bool can_reach(const Question& question, NodeId one, NodeId other) {
  return !question.down.contains(one) && !question.down.contains(other) &&
         question.apart.contains(one) == question.apart.contains(other);
}

}  // namespace

Term last_term(const Logs& logs) {
  Term last = 0;
  for (const Terms& log : logs) last = std::max(last, last_term(log));
  return last;
}

NodeId most_up_to_date(const Logs& logs) {
  const auto best = std::ranges::max_element(logs, {}, [](const Terms& log) {
    return std::pair(last_term(log), log.size());
  });
  return NodeId(best - logs.begin()) + 1;
}

std::set<NodeId> holders_of(const EntryId& entry, const Logs& logs) {
  std::set<NodeId> holders;
  for (NodeId id = 1; id <= logs.size(); ++id) {
    if (has_entry(logs[id - 1], entry)) holders.insert(id);
  }
  return holders;
}

std::string have(const std::set<NodeId>& ids, const std::string& what) {
  return names_of(ids) + (ids.size() > 1 ? " have " : " has ") + what;
}

Answer election(const Question& question, NodeId candidate, bool is_in_story) {
  const Logs& logs = question.logs;
  const Terms& log = logs[candidate - 1];
  std::set<NodeId> all, voters;
  std::map<std::string, std::set<NodeId>>
      rejecters;  // by their reason to reject
  for (NodeId id = 1; id <= logs.size(); ++id) {
    all.insert(id);
    if (!can_reach(question, id, candidate)) continue;
    const bool votes =
        id == candidate || AskedCore(logs.size()).votes(logs[id - 1], log);
    if (votes) {
      voters.insert(id);
    } else {
      rejecters[reason_against(log, logs[id - 1])].insert(id);
    }
  }
  const auto groups =
      question.members.empty() ? std::vector{all} : question.members;
  const bool is_member = std::ranges::any_of(
      groups, [&](const auto& group) { return group.contains(candidate); });
  if (!is_member || question.down.contains(candidate)) {
    return {.answer = "No.",
            .why = name_of(candidate) +
                   (is_member ? " is down." : " is not a member (§6).")};
  }
  bool is_won = true;
  std::vector<std::string> votes;
  for (const std::set<NodeId>& members : groups) {
    const auto count = static_cast<std::size_t>(std::ranges::count_if(
        voters, [&](NodeId id) { return members.contains(id); }));
    is_won &= count > 0 && AskedCore(members.size()).wins(count);
    votes.push_back(std::to_string(count) + " of " +
                    std::to_string(members.size()));
  }
  std::string why =
      name_of(candidate) + " gets " +
      (groups.size() == 1 ? votes[0] + " votes"
                          : "the votes of " + votes[0] + " old and " +
                                votes[1] + " new members");
  std::set<NodeId> followers = voters;
  followers.erase(candidate);
  if (!followers.empty() && !is_in_story) {
    why += ": its log is at least as up-to-date as " +
           std::string(followers.size() > 1 ? "those of " : "that of ") +
           names_of(followers) + " (§5.4.1)";
  }
  why += ".";
  for (const auto& [reason, ids] : rejecters)
    why += " " + have(ids, reason) + ".";
  if (groups.size() > 1 && !is_in_story)
    why += " Joint consensus needs a majority of both (§6).";
  return {.answer = is_won ? "Yes." : "No.", .why = why, .servers = voters};
}

Answer narrate(Question question, Story story) {
  Answer answer{.answer = "Yes.", .begin = question.logs};
  std::size_t applied = 0;
  for (StoryStep& step : story) {
    step.text = election(question, step.leader, /*is_in_story=*/true).why +
                " " + name_of(step.leader) + " leads.";
    if (step.applied.size() > applied) {
      applied = step.applied.size();
      step.text += " Entry " + std::to_string(applied) + " is committed.";
    }
    question.logs = step.logs;
  }
  answer.story = std::move(story);
  return answer;
}

Answer can_commit_new_entry(const Question& question, NodeId leader) {
  const Logs& logs = question.logs;
  std::size_t reached = 0;
  for (NodeId id = 1; id <= logs.size(); ++id)
    reached += can_reach(question, id, leader);
  // The leader of a later term had a majority, which overlaps any majority that
  // this leader reaches.
  Term latest = last_term(logs);
  for (const auto& [other, term] : question.leads)
    latest = std::max(latest, term);
  // Whether this leader's term is over.
  const bool is_over = latest > question.leads.at(leader);
  const bool is_enough = AskedCore(logs.size()).wins(reached);
  return {
      .answer = is_enough && !is_over ? "Yes." : "No.",
      .why =
          name_of(leader) + " reaches " + std::to_string(reached) + " of " +
          std::to_string(logs.size()) + " servers: " +
          (!is_enough ? "not a majority (§5.3)."
           : is_over
               ? "a majority, but one of them has voted in a later term, so " +
                     name_of(leader) +
                     " steps down "
                     "(§5.1)."
               : "a majority (§5.3).")};
}

Answer can_commit_now(const Question& question) {
  const auto& [leader, term] = *question.leads.begin();
  const EntryId& entry = question.entry;
  Terms log = question.logs[leader - 1];
  const Index stored = log.size();
  const bool has_it = has_entry(log, entry);
  std::vector<Index> matches;  // each follower's match_index
  for (const Terms& other : question.logs) {
    if (&other != &question.logs[leader - 1])
      matches.push_back(
          Index(std::ranges::mismatch(log, other).in1 - log.begin()));
  }
  // A RaftNode appends a no-op when it becomes the leader.
  if (last_term(log) < term) log.push_back(term);
  const AskedCore core(question.logs.size());
  bool is_true = has_it && core.committed(log, stored, matches) >= entry.index;
  const bool is_over = is_true && last_term(question.logs) > term;
  // A later term exists, so the replicas count only if this leader could have
  // made them before that term.
  if (is_over) {
    Question own = question;
    const Index first = Index(std::ranges::find(log, term) - log.begin()) + 1;
    own.entry = {std::max(entry.index, first), term};
    // Asks whether a history with these logs exists that applies own.entry.
    const Answer history = history_of(own);
    if (!history.error.empty()) return history;
    is_true = history.is_yes();
  }
  const std::set<NodeId> holders = holders_of(entry, question.logs);
  const std::string own = "an entry of term " + std::to_string(term);
  return {
      .answer = is_true ? "Yes." : "No.",
      .why =
          have(holders, "it") +
          (is_true ? ", and a majority has " + own +
                         ", which also commits all entries before it (§5.4.2)."
           : is_over ? ". But a majority has voted in a later term, "
                       "and rejects the requests of " +
                           name_of(leader) + " (§5.1)."
           : core.wins(holders.size())
               ? ", a majority. But no majority has " + own + ", and " +
                     name_of(leader) +
                     " may not commit entries of older terms by counting "
                     "replicas (§5.4.2)."
               : ", not a majority (§5.3).")};
}

}  // namespace raft
