// Splits a question into logs and normalized words: see words.h.
#include "learn/ask/words.h"

#include <algorithm>
#include <cctype>
#include <sstream>
#include <utility>

namespace raft {
namespace {

constexpr std::size_t kServersMax = 9;
constexpr std::size_t kEntriesMax = 60;  // in one log
constexpr std::size_t kDigitsMax = 6;
// Bytes; errors quote only a part of a longer word.
constexpr std::size_t kTypedMax = 40;

// Rewrite rules: a standard phrase, and its synonyms, separated by "|". They
// apply in order, so a rule can use the output of earlier rules. Any other word
// stays, and makes the question fail, because it may change the meaning.
constexpr std::pair<const char*, const char*> kSynonyms[] = {
    {"win", "win from here"},
    {"",
     "the|an|s|at this point|in raft|so|then|right "
     "now|now|still|yet|even|here|possibly|please|explain|in next term|in next "
     "election"},
    {"election", "next election"},
    {"S", "S S|S and S"},
    {"is", "are|isn|aren"},
    {"can", "could|may|might|couldn"},
    {"can not", "cannot"},
    {"can S commit entry #", "can S commit index #"},
    {"can leader commit entry #", "can leader commit index #"},
    {"commitindex", "commit index"},
    {"server", "servers|node|nodes|a server"},
    {"who",
     "which server|which of server|what server|which leader|list all server "
     "that|name server that"},
    // Leaders and votes
    {"who can lead", "who wins|who would win|why does nobody lead"},
    {"leader", "new leader|next leader|a leader"},
    {"elected", "elected leader|elected as leader"},
    {"who can lead", "can leader be elected"},
    {"term #", "in term #"},
    {"lead",
     "be elected|get elected|become leader|becomes leader|became leader|be "
     "leader|is leader of|is leader for|is elected|get a majority|win "
     "election|win|wins|leads|lead next|lead again"},
    {"lead term", "is leader term"},
    {"led", "has led|has been leader|has won|won"},
    {"after S led", "after S lead|once S led"},
    {"can S",
     "is S able to|is S allowed to|is it possible for S to|is it possible that "
     "S|why can not S|why can S not|why can S|why would S not"},
    {"vote for", "grant its vote to|grant a vote to|give its vote to"},
    {"who vote",
     "who votes|who will vote|who would vote|who can vote|would S vote|will S "
     "vote|why does S not vote|does S vote|can S vote"},
    // Crashes and partitions
    {"down",
     "crashed|crashes|crash|fails|failed|fail|dead|dies|died|offline|goes "
     "down"},
    {"S down", "S is down|S has down|S have down"},
    {"if S down", "without S|with S down"},
    {"apart",
     "cut off|partitioned away|partitioned|isolated|separated|disconnected"},
    {"S apart", "S is apart"},
    {"others", "rest of cluster|rest|other server"},
    // "c old new" is the paper's C_old,new, the joint configuration (§6).
    {"S", "S and c old new is in force|S and all have c old new"},
    // Entries
    {"entry", "entries|log entry"},
    {"commit", "commit a new entry|commit new entry|commit next entry"},
    {"lost", "overwritten|replaced|deleted|removed|erased|discarded"},
    {"be lost", "get lost|ever be lost|disappear"},
    {"what can go wrong",
     "can a committed entry be lost|can committed entry be lost"},
    {"whatif S",
     "what if S|what happens if S|what would happen if S|what happens when S|"
     "what is lost if S|what is lost when S|which entry is lost if S"},
    {"entry #",
     "entry at index #|entry with index #|entry index #|entry number #|index "
     "#|# st entry|# nd entry|# rd entry|# th entry"},
    {"E",
     "last entry of S|S last entry|entry # of term #|entry # term #|entry # "
     "and "
     "term #|entry # of S|S entry #|entry #|entry of term # of S|entry of term "
     "#|entry of S|S entry|entry"},
    {"can E be lost", "can S lose E"},
    {"is E safe",
     "is E durable|will E survive|why is not E safe|why is E not safe"},
    {"which E is safe", "which E will survive"},
    {"executed", "applied"},
    {"be executed",
     "be committed already|already be committed|have been committed|have "
     "already been committed|have been executed|have already been executed"},
    {"", "already"},
    {"be committed", "be committed in future"},
    {"can E be executed",
     "is E committed|has E been committed|has E been executed|can server have "
     "executed E|can any server have executed E|"
     "is it safe to execute E|is it safe to apply E|why is not E committed"},
    {"which E can be executed", "which E is committed"},
    {"be answered", "have a response"},
    {"can client of E be answered",
     "was client of E answered|has client of E been answered"},
    {"highest", "largest|maximum|highest possible"},
    {"commitindex of S", "commitindex on S"},
    {"what is highest commitindex of S",
     "what is highest commitindex S can have|how high can commitindex of S "
     "be"},
    // The logs as a whole
    {"logs",
     "these logs|this log configuration|this log|this state|this situation"},
    {"can logs arise",
     "is logs possible|is logs valid|is logs legal|can logs occur|can logs "
     "happen|is this "
     "possible"}};

// Replaces each occurrence of the phrase `from` with `to`. A new "S" or "#"
// inherits the values of the old ones, and a new "E" those of all old words.
void replace(Words& words, const std::string& from, const std::string& to) {
  for (std::size_t at = 0; at < words.size();) {
    const Words old = take(words, at, from);
    if (old.empty()) {
      ++at;
      continue;
    }
    std::istringstream stream(to);
    auto place = words.begin() + std::ptrdiff_t(at);
    for (std::string text; stream >> text; ++place) {
      Word made{.text = text, .typed = old[0].typed};
      for (std::size_t i = 0; i < old.size(); ++i) {
        const Word& one = old[i];
        if (one != text && text != "E") continue;
        made.servers.insert(one.servers.begin(), one.servers.end());
        const bool is_term = i > 0 && old[i - 1] == "term" && text == "E";
        if (is_term) {
          made.term += one.number;
        } else {
          made.number += one.number;
        }
        made.term += one.term;
        if (one == "last") made.number = kLast;
      }
      place = words.insert(place, std::move(made));
    }
  }
}

bool is_number(const std::string& word) {
  return word.find_first_not_of("0123456789") == std::string::npos;
}

// Returns the word's value, or 0 if it is not a number, or too large.
std::uint64_t number_in(const std::string& word) {
  return is_number(word) && word.size() <= kDigitsMax ? std::stoull(word) : 0;
}

// True if the byte can be part of a word as people type it: "doesn't", "3rd",
// "für".
bool is_in_word(unsigned char c) {
  return std::isalnum(c) != 0 || c == '\'' || c > 127;
}

// Appends each run of letters or of digits in `typed`, in lower case. "node1"
// has two runs.
void add_runs(const std::string& typed, Words& all) {
  std::string runs;
  bool was_digit = false;
  for (const char c : typed) {
    const auto letter = static_cast<unsigned char>(c);
    const bool is_digit = std::isdigit(letter) != 0;
    const bool is_word = std::isalnum(letter) != 0;
    if (!is_word || is_digit != was_digit) runs += ' ';
    if (is_word) runs += static_cast<char>(std::tolower(letter));
    was_digit = is_digit;
  }
  if (runs.size() > 2 && runs.ends_with(" s")) runs.pop_back();  // "S1's"
  std::istringstream stream(runs);
  for (std::string run; stream >> run;)
    all.push_back(
        {.text = run, .typed = typed.size() > kTypedMax ? run : typed});
}

// Splits the text into words. A newline becomes "/", which ends a log. Two "."
// follow the text, so that callers can look ahead.
Words split(const std::string& text) {
  Words all;
  std::string typed;
  for (const char c : text + "..") {
    if (is_in_word(static_cast<unsigned char>(c))) {
      typed += c;
      continue;
    }
    add_runs(std::exchange(typed, ""), all);
    if (c == ':' || c == '=') all.push_back({.text = ":"});
    if (c == '.' || c == '?' || c == '!') all.push_back({.text = "."});
    if (c == '\n') all.push_back({.text = "/"});
  }
  return all;
}

}  // namespace

bool read_words(const std::string& text, Logs& logs, Words& words) {
  const Words all = split(text);
  std::set<NodeId> named;
  for (auto at = all.begin(); at + 1 != all.end(); ++at) {
    if (*at == "/") continue;
    const NodeId server = is_in(at->text, "s server servers node nodes")
                              ? number_in(at[1].text)
                              : kNoNode;
    if (server == kNoNode) {
      Word word = *at;
      word.number = number_in(word.text);
      if (word == "t") word.text = "not";  // "can't"
      if (word.number > 0) word.text = "#";
      if (word == ":") word.text = ".";
      // "it" refers to the only server named so far, except in "for it", "it
      // possible" and "it safe".
      if (word == "it" && named.size() == 1 && words.back() != "for" &&
          !is_in(at[1].text, "possible safe")) {
        word.text = "S";
        word.servers = named;
      }
      words.push_back(std::move(word));
      continue;
    }
    ++at;
    const bool is_next = server == logs.size() + 1;
    const bool has_sign = at[1] == ":";
    const bool has_terms = is_number(at[1 + has_sign].text);
    const bool is_log = has_sign ? has_terms || is_next : has_terms && is_next;
    if (!is_log) {
      named.insert(server);
      words.push_back(
          {.text = "S", .typed = name_of(server), .servers = {server}});
      continue;
    }
    at += has_sign;
    Terms log;
    for (; is_number(at[1].text); ++at) log.push_back(number_in(at[1].text));
    if (!is_next || server > kServersMax || log.size() > kEntriesMax ||
        std::ranges::count(log, 0) > 0)
      return false;
    logs.push_back(std::move(log));
  }
  for (const auto& [to, list] : kSynonyms) {
    std::istringstream others(list);
    for (std::string from; std::getline(others, from, '|');)
      replace(words, from, to);
  }
  return true;
}

Words take(Words& words, std::size_t at, const std::string& phrase) {
  std::istringstream stream(phrase);
  std::size_t end = at;
  for (std::string text; stream >> text; ++end) {
    if (end == words.size() || words[end] != text) return {};
  }
  const auto begin = words.begin();
  const Words taken(begin + std::ptrdiff_t(at), begin + std::ptrdiff_t(end));
  words.erase(begin + std::ptrdiff_t(at), begin + std::ptrdiff_t(end));
  return taken;
}

std::string first_of(const std::string& list, const std::string& text) {
  for (const Word& word : split(text)) {
    if (is_in(word.text, list)) return word.text;
  }
  return "";
}

bool is_in_a_phrase(const std::string& word) {
  return std::ranges::any_of(kSynonyms, [&](const auto& rule) {
    std::string phrases = rule.second;
    std::ranges::replace(phrases, '|', ' ');
    return is_in(word, phrases);
  });
}

bool is_in(const std::string& word, const std::string& list) {
  return (" " + list + " ").find(" " + word + " ") != std::string::npos;
}

}  // namespace raft
