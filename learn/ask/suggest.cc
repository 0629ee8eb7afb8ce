// Suggests a valid question in place of one that was not understood: see
// suggest.h.
#include "learn/ask/suggest.h"

#include <algorithm>

#include "learn/ask/election.h"

namespace raft {
namespace {

constexpr const char* kVotes =
    "vote votes voted voting voters grant grants granted reject rejects "
    "rejected deny denies";

// A question has a topic if it has a word from each of the topic's lists:
// `names`, and `with` and `and_with` unless they are null.
struct Topic {
  Asks asks = Asks::kLead;
  const char* names = "";
  const char* with = nullptr;
  const char* and_with = nullptr;
};

// The first topic that fits is used. The words are normalized by read_words().
constexpr Topic kTopics[] = {
    {Asks::kVote, kVotes},
    {Asks::kVote, "date", "up"},
    {Asks::kAcknowledged, "client clients acknowledged", "E"},
    {Asks::kCommitIndex, "commitindex"},
    {Asks::kWhatIf, "whatif"},
    {Asks::kLost, "lost overwrite overwrites delete deletes truncated"},
    {Asks::kLost, "lose loses replace replaces happens", "E #"},
    {Asks::kWhatIf, "happens", "S"},
    {Asks::kApplied, "executed execute executes apply applies"},
    {Asks::kLeaderCommitsEntry, "commit commits", "E #"},
    {Asks::kLeaderCommitsEntry, "committed", "E #", "by"},
    {Asks::kSafe, "safe survive survives durable"},
    {Asks::kCommittable, "committed", "be get will ever eventually"},
    {Asks::kApplied, "committed"},
    {Asks::kWhoCommits, "commit commits write writes"},
    {Asks::kLead, "lead led leader leaders elect elected election candidate"},
    {Asks::kWhatGoesWrong, "wrong"},
    {Asks::kSafe, "E"},
    {Asks::kArise, "logs log arise occur possible valid consistent"}};

// Returns the server that asks for votes: S1 in "Does S3 vote for S1?".
NodeId candidate_in(const Words& words) {
  NodeId candidate = kNoNode;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const bool is_voter =
        (at > 1 && is_in(words[at - 1].text, "from of by") &&
         !is_in(words[at - 2].text, "request requestvote")) ||
        (at + 1 < words.size() && is_in(words[at + 1].text, kVotes));
    if (words[at] == "S" && !is_voter) candidate = *words[at].servers.begin();
  }
  return candidate;
}

// Returns the first server that the words name, also as the owner of entries.
NodeId server_in(const Words& words) {
  for (const Word& word : words) {
    if (!word.servers.empty()) return *word.servers.begin();
  }
  return kNoNode;
}

// Returns the entry that the words name. A bare number is an index: "Is 3
// committed?"
EntryId entry_in(const Words& words, const Terms& log) {
  EntryId entry;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const Word& word = words[at];
    const bool is_term = word == "#" && at > 0 && words[at - 1] == "term";
    if (entry.index == 0 && !is_term)
      entry.index = word.number == kLast ? log.size() : word.number;
    if (entry.term == 0) entry.term = is_term ? word.number : word.term;
  }
  return entry;
}

// Returns a question about the server or entry that the words name, without
// conditions.
Question subject_of(const Words& words, const Question& understood) {
  const Logs& logs = understood.logs;
  Question question{.logs = logs, .asks = understood.asks};
  NodeId server =
      understood.asks == Asks::kVote ? candidate_in(words) : server_in(words);
  if (server > logs.size()) server = kNoNode;
  // Without a candidate, "Who can lead?" helps: it lists the voters of each.
  if (understood.asks == Asks::kVote && server == kNoNode)
    question.asks = Asks::kLead;
  const NodeId some_server = server != kNoNode ? server : most_up_to_date(logs);
  const Terms& log = logs[some_server - 1];
  if (is_about_entries(question.asks)) question.entry = entry_in(words, log);
  if (question.asks == Asks::kLeaderCommitsEntry)
    question.leads = {{some_server, std::max<Term>(1, last_term(log))}};
  else if (needs_server(question.asks))
    question.server = some_server;
  else if (std::ranges::count(words, "who", &Word::text) == 0)
    question.server = server;
  // The types from kArise on are about all logs together.
  if (question.asks >= Asks::kArise) question.server = kNoNode;
  return question;
}

}  // namespace

Asks topic_of(const Words& words) {
  const auto has = [&](const char* list) {
    return list == nullptr || std::ranges::any_of(words, [&](const Word& word) {
             return is_in(word.text, list);
           });
  };
  for (const Topic& topic : kTopics) {
    if (has(topic.names) && has(topic.with) && has(topic.and_with))
      return topic.asks;
  }
  return Asks::kLead;
}

bool is_topic(const Word& word) {
  return std::ranges::any_of(kTopics, [&](const Topic& topic) {
    return is_in(word.text, topic.names);
  });
}

std::vector<Question> suggestions(const Words& words,
                                  const Question& understood) {
  // Each guess comes with all conditions, with only the servers that are down,
  // and with none.
  std::vector<Question> all;
  for (const Question& plain :
       {subject_of(words, understood), subject_of({}, understood)}) {
    Question with_down = plain;
    with_down.down = understood.down;
    Question with_all = with_down;
    with_all.apart = understood.apart;
    with_all.members = understood.members;
    with_all.after = understood.after;
    if (!understood.leads.empty()) with_all.leads = understood.leads;
    all.insert(all.end(), {with_all, with_down, plain});
  }
  return all;
}

}  // namespace raft
