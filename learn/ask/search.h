// An exhaustive search of the states that some logs can reach, term by term.
//
// Messages may be lost or delayed, and servers may crash, at any time. But the
// search need not try every interleaving. A server's term only grows, and it
// ignores messages of older terms. So every history ends like one in which each
// term finishes before the next begins. Within a term, only two things matter:
// who wins, and how much of the leader's log each server has stored by the end.
//
// So a state is the servers' logs between two terms. States that differ only in
// which server has which log count as one. The stage's own RaftNode decides
// what can happen in a term: see asked_core.h.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "learn/ask/asked_core.h"

namespace raft {

// A term for the search to explore, and the constraints on it.
struct TermSpec {
  Term term = 0;
  std::size_t entries = 1;  // the leader's new entries, with its no-op
  bool is_optional = false;  // The term may also have no leader.
  // No term follows, and it only matters which logs its leader can have. So one
  // outcome for each such log is enough.
  bool is_last = false;
  bool commits = true;  // If false, the search ignores its leader's commits.
  // No server stores the leader's new entries. A follower keeps its log, or
  // deletes conflicting entries and stores one entry in their place.
  bool only_overwrites = false;
  std::optional<Terms> log = {};  // the leader's log when it wins, if known
  std::vector<Terms> needed = {};  // logs that must exist at the term's end
  std::vector<Terms> absent = {};  // the logs of servers that can't take part
};

// One term of a story.
struct StoryStep {
  Term term = 0;
  NodeId leader = kNoNode;
  Logs logs = {};  // at the end of the term
  Terms applied = {};  // the entries that some server has applied by then
  std::string text = {};  // a sentence, added by narrate() of election.h
};

// A sequence of terms that demonstrates an answer.
using Story = std::vector<StoryStep>;

// Gets occasional progress messages during a long computation.
using ProgressListener = std::function<void(const std::string& progress)>;

constexpr Index kAnyEntry = UINT64_MAX;

// The error for a question that is still open when its search has given up.
constexpr const char* kTakesTooLong =
    "The search takes too long. Draw fewer servers, or shorter logs.";

struct SearchOptions {
  // The search tracks whether the entry at this index has been applied.
  // kAnyEntry tracks all entries, and 0 none.
  Index applied = 0;
  // If set, a server's log may change only to a log for which this is true.
  std::function<bool(const Terms&)> is_kept = {};
  ProgressListener listener = {};
};

class Search {
 public:
  explicit Search(const Logs& logs, SearchOptions options = {});

  // Explores the next term from each current state. Stops early after adding
  // `states_max` states.
  void play(const TermSpec& spec, std::size_t states_max = SIZE_MAX);

  // True if the search has exceeded its limit, and so is incomplete.
  bool has_given_up() const { return steps_ > kStepsMax; }

  // States are numbered in order of discovery. State 0 has the initial logs.
  std::size_t size() const { return states_.size(); }
  // Returns the state with these logs in any order, in which the entries
  // `applied` have been applied, or size() if there is none.
  std::size_t find(const Logs& logs, const Terms& applied);
  // Returns the term that has led to a state.
  StoryStep step(std::size_t state) const;
  // Returns all terms that have led to a state.
  Story story(std::size_t state) const;

 private:
  // Here a step is the choice of one server's outcome in one term. This many
  // take a few seconds. The listener is called every kStepsPerReport steps.
  static constexpr std::uint64_t kStepsMax = 1'000'000;
  static constexpr std::uint64_t kStepsPerReport = 20'000;

  // Each distinct log has a number, its position in logs_. Numbers are 16-bit
  // characters, so that a std::u16string of them can be a key in a hash table.
  using Number = char16_t;
  using Numbers = std::u16string;  // one number for each server
  // In State::match, this marks a server whose outcome is not yet chosen.
  static constexpr Number kUndecided = UINT16_MAX;

  // A possible outcome of a term for one server.
  struct Option {
    Number log = 0;
    Number match_index = 0;
  };

  struct State {
    Numbers logs = {};
    // During a term, the leader's match_index for each server; otherwise empty.
    Numbers match = {};
    Number applied = 0;  // the number of the applied prefix of a log
    std::size_t previous = 0;  // the state before this term
    NodeId leader = kNoNode;
    Term term = 0;
  };

  bool is_over() const { return has_given_up() || size() >= states_max_; }
  Number number_of(const Terms& log);
  bool can_lead(const State& state, const TermSpec& spec);
  bool votes(Number voter, Number candidate);
  void lead(State state, const TermSpec& spec);
  bool can_have_needed(const State& state, Number leader) const;
  NodeId next_undecided(const State& state) const;
  const std::vector<Option>& options_of(Number leader, Number follower);
  void add(State state);
  Number applied(const State& state, Number leader);
  std::u16string key_of(const State& state) const;

  const SearchOptions options_;
  const AskedCore core_;
  std::size_t majority_ = 1;
  std::vector<Terms> logs_;
  std::map<Terms, Number> numbers_;
  // These three cache the results of core_.
  std::map<std::pair<Number, Number>, bool> votes_;
  std::map<std::pair<Number, Number>, std::vector<Option>> outcomes_;
  std::map<Numbers, Index> committed_;
  std::vector<State> states_;
  std::unordered_map<std::u16string, std::size_t> visited_;  // by key_of()
  std::size_t begin_ = 0;  // the first state from which the next term starts
  std::uint64_t steps_ = 0;

  // The state of the current call of play().
  std::size_t states_max_ = SIZE_MAX;
  Numbers needed_;  // TermSpec::needed
  // The partial states already tried.
  std::unordered_set<std::u16string> tried_;
};

}  // namespace raft
