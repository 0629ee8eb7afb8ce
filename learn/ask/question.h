// A question about the logs of the servers S1, S2 and so on, and its conversion
// from and to English.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "learn/ask/asked_core.h"

namespace raft {

// The types of questions. The functions below compare them, and question.cc has
// a table in the same order.
enum class Asks {
  kLead,  // Who can lead next?
  kVote,  // Who votes for S3?
  kWhatIf,  // What if S3 leads?
  kWhoCommits,  // Who can commit a new entry?
  kLost,  // Can an entry be lost?
  kSafe,  // Is an entry safe? This is the opposite of kLost.
  kApplied,  // Could a server already have applied an entry?
  kAcknowledged,  // Could an entry's client already have a response?
  kCommittable,  // Can an entry still be committed?
  kLeaderCommitsEntry,  // Can a leader commit an entry now?
  kCommitIndex,  // What is the highest possible commit index of S1?
  kArise,  // Can these logs arise?
  kWhatGoesWrong,  // What can go wrong?
};

// Only these questions depend on which servers are down. The others concern the
// past or the future, when such a server may be up.
inline bool is_about_servers(Asks asks) {
  return asks <= Asks::kWhoCommits;
}

inline bool is_about_entries(Asks asks) {
  return asks >= Asks::kLost && asks <= Asks::kLeaderCommitsEntry;
}

// The fields from `down` to `after` are the question's conditions.
struct Question {
  Logs logs = {};
  std::set<NodeId> down = {};
  std::set<NodeId> apart = {};  // one side of a network partition, if any
  // The old and the new members during a membership change. A leader needs a
  // majority of each (§6). If this is empty, all servers are members.
  std::vector<std::set<NodeId>> members = {};
  std::map<NodeId, Term> leads = {};  // the current leaders, and their terms
  NodeId after = kNoNode;  // a server that leads first: "After S3 has led"
  Asks asks = Asks::kLead;
  // The server that the question is about, or whose entries it is about.
  // kNoNode means all servers.
  NodeId server = kNoNode;
  EntryId entry = {};  // an index or term of 0 matches any

  // Returns the distinct entries that match `server` and `entry`, in order.
  std::vector<EntryId> entries() const;
};

// Parses a question and its logs: "S1: 1 1 2  S2: 1 3  S2 is down. Can S1 win?"
// Returns an error message, or "" on success. It is defined in reader.cc.
std::string read_question(const std::string& text, Question& question);

// Returns the question in its standard wording, which read_question() accepts:
// "S2 is down. Can S1 lead next?"
std::string text_of(const Question& question);

// Returns the answer about one entry: "Entry 2 of term 3 is not safe."
std::string verdict_on_entry(const Question& question, bool is_yes);

// True if this type of question must name a server.
bool needs_server(Asks asks);

// True if this type of question can be combined with the condition, which is
// "members", "leads" or "after" for the field of that name, or "cut" for
// `apart`.
bool allows_condition(Asks asks, const std::string& condition);

// Returns a help text with an example of each type of question.
std::string what_can_be_asked();

// Returns the logs on one line: "  S1: 1 1 2  S2: 1 3\n".
std::string text_of(const Logs& logs);

// "entry 2 of term 3"
std::string text_of(const EntryId& entry);

// "S3"
std::string name_of(NodeId id);

// "S1, S2 and S3", or "Nobody"
std::string names_of(const std::set<NodeId>& ids, const char* last = " and ");

// "a, b and c"
std::string list_of(const std::vector<std::string>& all,
                    const char* last = " and ");

}  // namespace raft
