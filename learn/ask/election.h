// Decides who can win an election and what a leader can commit, and explains
// each result in English.
#pragma once

#include <set>
#include <string>

#include "learn/ask/ask.h"

namespace raft {

// Answers whether the candidate wins, and lists its voters. `is_in_story`
// shortens the explanation, for a step of a Story.
Answer election(const Question& question,
                NodeId candidate,
                bool is_in_story = false);

// Returns a "Yes." with the story, which starts from the question's logs. Each
// step gets a text on how its leader wins, and what is committed.
Answer narrate(Question question, Story story);

// Answers whether `leader` can commit a new entry. REQUIRES: it is in
// question.leads.
Answer can_commit_new_entry(const Question& question, NodeId leader);

// Answers whether the question's only leader can commit the question's entry
// without replicating anything more.
Answer can_commit_now(const Question& question);

// Returns the highest last term of any log.
Term last_term(const Logs& logs);

// Returns the first server with the most up-to-date log.
NodeId most_up_to_date(const Logs& logs);

// Returns the servers whose logs have the entry.
std::set<NodeId> holders_of(const EntryId& entry, const Logs& logs);

// Returns a clause with the right verb: "S1 has it", or "S1 and S2 have it".
std::string have(const std::set<NodeId>& ids, const std::string& what);

}  // namespace raft
