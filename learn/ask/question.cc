// Puts questions and answers into English: see question.h.
#include "learn/ask/question.h"

#include <utility>

namespace raft {
namespace {

// The wording of one type of question. "%" stands for the server or entry, and
// "#" for the leader.
struct Text {
  const char* one = "";  // the question about one server or entry
  const char* all = "";  // the question about all of them
  // The conditions that may precede it, named as for allows_condition().
  const char* conditions = "";
  const char* yes = "";  // the predicate of an entry whose answer is yes
  const char* no = "";
};

// In the order of Asks.
constexpr Text kTexts[] = {
    {"Can % lead next?", "Who can lead next?", "members cut after"},
    {"Who votes for %?", "", "members cut"},
    {"What if % leads?", "", "", "disappears", "stays"},
    {"Can % commit a new entry?", "Who can commit a new entry?", "cut leads"},
    {"Can % be lost?",
     "Which % can be lost?",
     "after",
     "can be lost",
     "cannot be lost"},
    {"Is % safe?", "Which % are safe?", "after", "is safe", "is not safe"},
    {"Could % already have been applied?",
     "Which % may already have been applied?",
     "",
     "may have been committed and applied",
     "cannot have been committed or applied"},
    {"Could the client of % already have a response?",
     "The clients of which % may already have a response?",
     "",
     "may have been acknowledged",
     "cannot have been acknowledged"},
    {"Can % still be committed?",
     "Which % can still be committed?",
     "after",
     "can still be committed",
     "can never be committed"},
    {"Can # commit % now?",
     "Which % can # commit now?",
     "leads",
     "can be committed now",
     "cannot be committed now"},
    {"What is the highest possible commit index of %?"},
    {"", "Can these logs arise?"},
    {"", "What can go wrong?"}};

void replace(std::string& text, char sign, const std::string& word) {
  const std::size_t at = text.find(sign);
  if (at < text.size()) text.replace(at, 1, word);
}

// Returns the sentences that state the question's conditions.
std::string conditions_of(const Question& question) {
  const auto said_of = [](const std::set<NodeId>& ids, const char* what) {
    return ids.empty() ? ""
                       : names_of(ids) + (ids.size() > 1 ? " are " : " is ") +
                             what + ". ";
  };
  std::string text;
  if (question.members.size() > 1) {
    text = "The members change from " + names_of(question.members[0]) + " to " +
           names_of(question.members[1]) + ", and C_old,new is in force. ";
  }
  text += said_of(question.down, "down");
  text += said_of(question.apart, "cut off from the others");
  for (const auto& [leader, term] : question.leads)
    text += name_of(leader) + " leads term " + std::to_string(term) + ". ";
  if (question.after != kNoNode)
    text += "After " + name_of(question.after) + " has led: ";
  return text;
}

}  // namespace

bool needs_server(Asks asks) {
  return *kTexts[static_cast<std::size_t>(asks)].all == '\0';
}

bool allows_condition(Asks asks, const std::string& condition) {
  const std::string all = kTexts[static_cast<std::size_t>(asks)].conditions;
  return all.contains(condition);
}

std::string text_of(const Question& question) {
  const Text& text = kTexts[static_cast<std::size_t>(question.asks)];
  const auto& [index, term] = question.entry;
  bool is_one = question.server != kNoNode;
  std::string name = name_of(question.server);
  if (is_about_entries(question.asks)) {
    is_one = index > 0 && term > 0;
    name = is_one ? text_of(question.entry) : "entries";
    if (!is_one && index > 0) name += " at index " + std::to_string(index);
    if (!is_one && term > 0) name += " of term " + std::to_string(term);
    if (!is_one && question.server != kNoNode && question.leads.empty())
      name += " of " + name_of(question.server);
  }
  std::string asked = is_one ? text.one : text.all;
  replace(asked, '%', name);
  if (!question.leads.empty())
    replace(asked, '#', name_of(question.leads.begin()->first));
  return conditions_of(question) + asked;
}

std::string verdict_on_entry(const Question& question, bool is_yes) {
  const Text& text = kTexts[static_cast<std::size_t>(question.asks)];
  return "E" + text_of(question.entry).substr(1) + " " +
         (is_yes ? text.yes : text.no) + ".";
}

std::string what_can_be_asked() {
  std::string text = "Ask one of these:";
  // kWhatGoesWrong, "What can go wrong?", is the last type of question.
  for (std::size_t i = 0; i <= static_cast<std::size_t>(Asks::kWhatGoesWrong);
       ++i) {
    Question example{.asks = Asks(i), .entry = {.index = 2, .term = 1}};
    if (needs_server(example.asks)) example.server = 2;
    // For the question that needs a leader, S1 leads term 4.
    if (example.asks == Asks::kLeaderCommitsEntry) example.leads = {{1, 4}};
    text += "\n  " + text_of(example);
  }
  return text +
         "\nAny question may follow a condition such as: S1 is down. Some may "
         "follow these: S1 and S2 are cut off from the others. S1 leads term "
         "4. After S3 has led: …\nLogs do not show who led a past term, or the "
         "servers' current terms and votes, so you can't ask about those.";
}

std::string text_of(const EntryId& entry) {
  return "entry " + std::to_string(entry.index) + " of term " +
         std::to_string(entry.term);
}

std::string text_of(const Logs& logs) {
  std::string text;
  for (std::size_t i = 0; i < logs.size(); ++i) {
    text += "  " + name_of(i + 1) + ":";
    for (Term term : logs[i]) text += " " + std::to_string(term);
  }
  return text + "\n";
}

std::string name_of(NodeId id) {
  return "S" + std::to_string(id);
}

std::string names_of(const std::set<NodeId>& ids, const char* last) {
  std::vector<std::string> all;
  for (NodeId id : ids) all.push_back(name_of(id));
  return all.empty() ? "Nobody" : list_of(all, last);
}

std::string list_of(const std::vector<std::string>& all, const char* last) {
  std::string text;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i > 0) text += i + 1 < all.size() ? ", " : last;
    text += all[i];
  }
  return text;
}

std::vector<EntryId> Question::entries() const {
  std::set<std::pair<Index, Term>> sorted;
  for (NodeId id = 1; id <= logs.size(); ++id) {
    if (is_about_entries(asks) && server != kNoNode && server != id) continue;
    for (Index i = 1; i <= logs[id - 1].size(); ++i) {
      const Term term = logs[id - 1][i - 1];
      const bool is_it = (entry.index == 0 || entry.index == i) &&
                         (entry.term == 0 || entry.term == term);
      if (is_it) sorted.emplace(i, term);
    }
  }
  std::vector<EntryId> found;
  for (const auto& [index, term] : sorted) found.push_back({index, term});
  return found;
}

}  // namespace raft
