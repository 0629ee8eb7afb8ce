// Implements read_question() of question.h. It normalizes the words (words.h),
// removes the conditions, such as "S1 is down", and compares the rest with the
// standard wording of each type of question.
#include <algorithm>
#include <tuple>
#include <utility>

#include "learn/ask/election.h"
#include "learn/ask/question.h"
#include "learn/ask/suggest.h"
#include "learn/ask/words.h"

namespace raft {
namespace {

constexpr const char* kLogsHelp =
    "Draw the logs of S1, S2 and so on, up to 9, with up to 60 terms from 1 to "
    "999999 each: S1: 1 1 2  S2: 1 3";

// The words that may introduce a condition.
constexpr const char* kConjunctions =
    ". if when while with and but suppose assume that given after since";

// The normalized words of a type of question, without any conditions.
struct Wording {
  Asks asks = Asks::kLead;
  Words words = {};
};

std::string unclear(const std::string& word) {
  return "I don't understand \"" + word + "\" here.";
}

class Reader {
 public:
  explicit Reader(Question& question) : question_(question) {}

  // Fills in the question. Returns an error message, or "".
  std::string read(const std::string& text);

  // The words that remain after read() has removed the logs and the conditions.
  const Words& words() const { return words_; }

 private:
  static std::vector<Wording> all_known();

  void read_conditions();
  bool take_phrase(const std::string& phrase);
  bool take_condition();
  std::string check_conditions();
  std::string check();
  std::string name_unknown_word(const std::vector<Wording>& all) const;

  Question& question_;
  Words words_;
  Words taken_;  // the phrase that take_phrase() has last removed
  std::string problem_;  // an error in a condition
};

std::string Reader::read(const std::string& text) {
  static const std::vector<Wording> all = all_known();
  if (!read_words(text, question_.logs, words_)) return kLogsHelp;
  read_conditions();
  // "Who can lead in term 5?" asks for the next leader.
  const bool has_next = words_.size() > 2 && words_.end()[-2] == "term" &&
                        words_.back().number == last_term(question_.logs) + 1;
  if (has_next) words_.resize(words_.size() - 2);
  const auto known = std::ranges::find(all, words_, &Wording::words);
  Asks& asks = question_.asks;
  asks = known != all.end() ? known->asks : topic_of(words_);
  if (!problem_.empty()) return problem_;
  if (words_.empty()) return "The question is missing.";
  if (known == all.end()) return name_unknown_word(all);
  if (has_next && !is_about_servers(asks)) return unclear("term");
  // read_words() drops these words, but for some questions they distinguish the
  // future from the past. If one contradicts the question, the suggestion that
  // follows the error gets the other type.
  const bool is_future = asks == Asks::kCommittable;
  const bool is_past = asks == Asks::kApplied || asks == Asks::kAcknowledged ||
                       asks == Asks::kLeaderCommitsEntry;
  const std::string word = first_of(is_future ? "now yet already point"
                                    : is_past ? "still"
                                              : "",
                                    text);
  if (word.empty()) return check();
  asks = !is_future          ? Asks::kCommittable
         : word == "already" ? Asks::kApplied
                             : Asks::kLeaderCommitsEntry;
  return unclear(word);
}

// Returns an error that quotes an unknown word. It prefers a word that occurs
// in no known phrase, and then the longest.
std::string Reader::name_unknown_word(const std::vector<Wording>& all) const {
  Words unknown = words_;
  std::erase_if(unknown, [&](const Word& word) {
    return is_topic(word) || std::ranges::any_of(all, [&](const Wording& one) {
             return std::ranges::count(one.words, word) > 0;
           });
  });
  if (unknown.empty()) return "I can't answer this question.";
  const Word& word = *std::ranges::min_element(unknown, {}, [](auto& one) {
    return std::pair(is_in_a_phrase(one.text), -std::ssize(one.typed));
  });
  return unclear(word.typed);
}

// Returns the standard wording of each type of question: about one server or
// entry, and about all.
std::vector<Wording> Reader::all_known() {
  std::vector<Wording> all;
  // kWhatGoesWrong is the last type. An empty EntryId stands for all entries.
  for (int asks = 0; asks <= static_cast<int>(Asks::kWhatGoesWrong); ++asks) {
    for (const EntryId entry : {EntryId{1, 1}, EntryId{}}) {
      Question known{.leads = {{1, 1}}, .asks = Asks(asks), .entry = entry};
      if (entry.index > 0 || needs_server(known.asks)) known.server = 1;
      Question read;
      Reader reader(read);
      read_words(text_of(known), read.logs, reader.words_);
      reader.read_conditions();
      if (!reader.words_.empty()) all.push_back({known.asks, reader.words_});
    }
  }
  return all;
}

// Moves the conditions from words_ into question_, so that only the question
// remains.
void Reader::read_conditions() {
  const std::size_t servers = question_.logs.size();
  for (const Word& word : words_) {
    if (!word.servers.empty() && *word.servers.rbegin() > servers)
      problem_ = "There is no log of " + name_of(*word.servers.rbegin()) + ".";
  }
  // A server can only be down from the start, and not "after S1 has led".
  const auto led = std::ranges::find(words_, "led", &Word::text);
  const auto down = std::ranges::find(led, words_.end(), "down", &Word::text);
  if (down != words_.end()) problem_ = unclear(down->typed);
  while (take_condition()) {
  }
  std::erase(words_, ".");
}

// Moves the phrase from words_ to taken_, and removes the words that introduce
// it. Returns false if no clause starts with the phrase.
bool Reader::take_phrase(const std::string& phrase) {
  for (std::size_t at = 0; at < words_.size(); ++at) {
    const auto is_linked = [&] {
      return at > 0 && is_in(words_[at - 1].text, kConjunctions);
    };
    if (at > 0 && !is_linked() && words_[at] != "after") continue;
    taken_ = take(words_, at, phrase);
    if (taken_.empty()) continue;
    for (; is_linked(); --at)
      words_.erase(words_.begin() + std::ptrdiff_t(at) - 1);
    return true;
  }
  return false;
}

// Reads one condition. Returns false if there is none left.
bool Reader::take_condition() {
  auto& [logs, down, apart, members, leads, after, asks, server, entry] =
      question_;
  bool is_clear = true;
  if (take_phrase("S down")) {
    down.merge(taken_[0].servers);
  } else if (take_phrase("S apart from others") ||
             take_phrase("S apart from S") || take_phrase("S apart")) {
    std::set<NodeId> all = taken_[0].servers;
    all.insert(taken_.back().servers.begin(), taken_.back().servers.end());
    // "S1 and S2 are cut off" is ambiguous: it may mean from each other.
    is_clear =
        apart.empty() && (taken_.back() == "others" ||
                          all.size() == (taken_.size() == 2 ? 1 : logs.size()));
    apart = taken_[0].servers;
  } else if (take_phrase("S lead term #")) {
    is_clear =
        taken_[0].servers.size() == 1 &&
        leads.emplace(*taken_[0].servers.begin(), taken_[3].number).second;
  } else if (take_phrase("after S led")) {
    is_clear = taken_[1].servers.size() == 1 && after == kNoNode;
    after = *taken_[1].servers.begin();
  } else if (take_phrase("members change from S to S")) {
    is_clear = members.empty();
    members = {taken_[3].servers, taken_[5].servers};
  } else {
    return false;
  }
  if (!is_clear) problem_ = unclear(taken_[1].typed);
  return true;
}

// Returns an error if the type of question does not allow its conditions.
std::string Reader::check_conditions() {
  auto& [logs, down, apart, members, leads, after, asks, server, entry] =
      question_;
  // Each row has a condition's key for allows_condition(), whether the question
  // has it, and its name for the learner.
  const std::tuple<const char*, bool, const char*> said[] = {
      {"members", !members.empty(), "a membership change"},
      {"cut", !apart.empty(), "a network partition"},
      {"leads", !leads.empty(), "a current leader"},
      {"after", after != kNoNode, "a leader that comes first"}};
  for (const auto& [word, is_said, name] : said) {
    if (!is_said || allows_condition(asks, word)) continue;
    // The suggestion then asks what this leader can commit now.
    if (!leads.empty() &&
        (asks == Asks::kApplied || asks == Asks::kCommittable))
      asks = Asks::kLeaderCommitsEntry;
    return "This question can't be combined with " + std::string(name) + ".";
  }
  if (after != kNoNode && !apart.empty())
    return "A leader that comes first can't be combined with a partition.";
  for (const auto& [id, term] : leads) {
    if (last_term(logs[id - 1]) > term)
      return name_of(id) + " has an entry of a later term than it leads.";
  }
  return "";
}

// Reads the server and the entry from the words. Returns an error, or "".
std::string Reader::check() {
  auto& [logs, down, apart, members, leads, after, asks, server, entry] =
      question_;
  const bool is_entry = is_about_entries(asks);
  NodeId leader = kNoNode;  // the leader that should commit the entry
  for (const Word& word : words_) {
    if (word.servers.size() > 1) return "Ask about one server at a time.";
    if (!word.servers.empty()) {
      const NodeId named = *word.servers.begin();
      if (is_entry && word == "S") {
        leader = named;
      } else {
        server = named;
      }
    }
    if (word == "E") entry = {word.number, word.term};
    if (entry.index == kLast)
      entry.index = std::max<Index>(1, logs[server - 1].size());
  }
  if (std::string problem = check_conditions(); !problem.empty())
    return problem;
  const NodeId leads_now = is_entry ? leader : server;
  const bool is_said = !leads.empty() || is_entry;
  if (leads_now != kNoNode && is_said && !leads.contains(leads_now))
    return "Only a leader commits: say which term " + name_of(leads_now) +
           " leads.";
  if (is_entry && leads.size() > 1) return "Name only one leader.";
  const Term last = last_term(logs);
  const bool is_short = std::ranges::all_of(
      logs, [](const Terms& log) { return log.size() < 2; });
  // The learner may have typed "112" for the log 1 1 2.
  if (is_short && last > 9)
    return "Is " + std::to_string(last) +
           " one term? Put spaces between terms.";
  if (!is_entry) return "";
  const bool is_one = entry.index > 0 && entry.term > 0;
  if (server == kNoNode && !is_one) server = leader;
  const std::vector<EntryId> entries = question_.entries();
  if (entries.empty()) return "There is no such entry.";
  if (entries.size() == 1) {
    entry = entries[0];
    server = kNoNode;
  } else if (leader != kNoNode && server != leader) {
    return "A leader commits only entries of its own log.";
  }
  return "";
}

}  // namespace

std::string read_question(const std::string& text, Question& question) {
  Reader reader(question);
  std::string problem = reader.read(text);
  if (problem.empty() || problem == kLogsHelp) return problem;
  if (last_term(question.logs) == 0) return kLogsHelp;
  for (const Question& one : suggestions(reader.words(), question)) {
    Question read;
    if (Reader(read).read(text_of(one.logs) + text_of(one)).empty())
      return problem.append(" Try: ").append(text_of(read));
  }
  return problem;
}

}  // namespace raft
