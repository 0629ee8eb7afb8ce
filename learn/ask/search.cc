// Explores every state that some logs can reach, term by term. search.h
// explains why that is exhaustive.
#include "learn/ask/search.h"

#include <algorithm>
#include <array>
#include <utility>

#include "common/check.h"

namespace raft {
namespace {

// True if `after` has no entry that `before` lacks, or one in place of others.
bool at_most_overwrites(const Terms& before, const Terms& after) {
  const auto [deleted, added] = std::ranges::mismatch(before, after);
  if (added == after.end()) return true;
  return deleted != before.end() && added + 1 == after.end();
}

}  // namespace

Search::Search(const Logs& logs, SearchOptions options)
    : options_(std::move(options)), core_(logs.size()) {
  while (!core_.wins(majority_)) ++majority_;
  number_of({});  // The empty log gets the number 0.
  State first;
  for (const Terms& log : logs) first.logs.push_back(number_of(log));
  add(std::move(first));
}

void Search::play(const TermSpec& spec, std::size_t states_max) {
  const std::size_t begin = begin_, end = size();
  states_max_ = end + std::min(states_max, SIZE_MAX - end);
  needed_.clear();
  for (const Terms& log : spec.needed) needed_.push_back(number_of(log));
  tried_.clear();
  // A term with a known log may end in a state that an earlier term has also
  // reached, so forget the visited states.
  if (spec.log) visited_.clear();
  for (; begin_ < end && !is_over(); ++begin_) {
    State state = states_[begin_];
    state.previous = begin_;
    state.term = spec.term;
    std::set<Number> seen;  // Of servers with equal logs, only one need lead.
    for (NodeId id = 1; id <= state.logs.size(); ++id) {
      state.leader = id;
      const Number log = state.logs[id - 1];
      const std::u16string key = {log, state.applied};
      const bool is_eligible = (!spec.log || logs_[log] == *spec.log) &&
                               (!spec.is_last || !tried_.contains(key)) &&
                               seen.insert(log).second;
      if (!is_eligible || !can_lead(state, spec)) continue;
      tried_.insert(key);
      lead(state, spec);
    }
  }
  // An optional term may have no leader, so the states before it stay current.
  begin_ = spec.is_optional ? begin : end;
}

std::size_t Search::find(const Logs& logs, const Terms& applied) {
  State wanted{.applied = number_of(applied)};
  for (const Terms& log : logs) wanted.logs.push_back(number_of(log));
  const auto found = visited_.find(key_of(wanted));
  return found == visited_.end() ? size() : found->second;
}

StoryStep Search::step(std::size_t state) const {
  const State& reached = states_[state];
  StoryStep step{.term = reached.term,
                 .leader = reached.leader,
                 .applied = logs_[reached.applied]};
  for (Number log : reached.logs) step.logs.push_back(logs_[log]);
  return step;
}

Story Search::story(std::size_t state) const {
  Story story;
  for (; state != 0; state = states_[state].previous)
    story.push_back(step(state));
  std::ranges::reverse(story);
  return story;
}

Search::Number Search::number_of(const Terms& log) {
  const auto [found, is_new] =
      numbers_.emplace(log, static_cast<Number>(logs_.size()));
  CHECK(logs_.size() < kUndecided);
  if (is_new) logs_.push_back(log);
  return found->second;
}

bool Search::votes(Number voter, Number candidate) {
  const auto [vote, is_new] = votes_.try_emplace({voter, candidate});
  if (is_new) vote->second = core_.votes(logs_[voter], logs_[candidate]);
  return vote->second;
}

// True if state.leader gets a majority, without the servers that are absent.
bool Search::can_lead(const State& state, const TermSpec& spec) {
  const Number candidate = state.logs[state.leader - 1];
  std::size_t count = 1;
  for (NodeId id = 1; id <= state.logs.size(); ++id)
    count += id != state.leader && votes(state.logs[id - 1], candidate);
  auto candidates = std::ranges::count(state.logs, candidate);
  for (const Terms& log : spec.absent) {
    const Number absent = number_of(log);
    count -= votes(absent, candidate);
    candidates -= absent == candidate;
  }
  return candidates > 0 && count >= majority_;
}

// Appends the leader's entries, and adds every state in which its term can end.
// It chooses the outcome for one server at a time, depth first.
void Search::lead(State state, const TermSpec& spec) {
  Terms log = logs_[state.logs[state.leader - 1]];
  log.insert(log.end(), spec.entries, spec.term);
  const Number leader = state.logs[state.leader - 1] = number_of(log);
  state.match.assign(state.logs.size(), kUndecided);
  std::vector<State> open = {std::move(state)};
  while (!open.empty() && !is_over()) {
    state = std::move(open.back());
    open.pop_back();
    const NodeId id = next_undecided(state);
    if (id == kNoNode) {
      if (options_.applied > 0 && spec.commits && !spec.is_last)
        state.applied = applied(state, leader);
      add(std::move(state));
      if (spec.is_last) return;
      continue;
    }
    if (++steps_ % kStepsPerReport == 0 && options_.listener) {
      options_.listener("Term " + std::to_string(spec.term) + ": " +
                        std::to_string(steps_) + " steps");
    }
    const std::size_t stored = logs_[state.logs[state.leader - 1]].size();
    // Full replication is the last option, so the stack tries it first.
    for (const Option& option : options_of(leader, state.logs[id - 1])) {
      // Skip a follower that has more than a leader that crashed during its
      // write. The state in which the two have swapped logs is equivalent.
      const Terms& copy = logs_[option.log];
      const bool is_own = !copy.empty() && copy.back() == spec.term;
      if (is_own && copy.size() > stored && id != state.leader) continue;
      if (spec.only_overwrites &&
          (is_own || !at_most_overwrites(logs_[state.logs[id - 1]], copy)))
        continue;
      State changed = state;
      changed.logs[id - 1] = option.log;
      changed.match[id - 1] = option.match_index;
      if (can_have_needed(changed, leader) &&
          tried_.insert(key_of(changed) + leader).second)
        open.push_back(std::move(changed));
    }
  }
}

// True if each log that the term must leave behind exists, or an undecided
// server can still get it.
bool Search::can_have_needed(const State& state, Number leader) const {
  auto undecided = std::ranges::count(state.match, kUndecided);
  return std::ranges::all_of(needed_, [&](Number log) {
    return state.logs.find(log) != Numbers::npos ||
           (begins_with(logs_[leader], logs_[log]) && --undecided >= 0);
  });
}

// Returns the next server whose outcome to choose: first the leader, and then
// by the number of its log. Returns kNoNode if all are decided.
NodeId Search::next_undecided(const State& state) const {
  NodeId next = kNoNode;
  for (NodeId id = 1; id <= state.logs.size(); ++id) {
    if (state.match[id - 1] != kUndecided) continue;
    if (id == state.leader) return id;
    if (next == kNoNode || state.logs[id - 1] < state.logs[next - 1]) next = id;
  }
  return next;
}

// Returns the possible outcomes of the term for a follower. If both logs are
// the same, the server is the leader, which may have stored any number of its
// new entries.
const std::vector<Search::Option>& Search::options_of(Number leader,
                                                      Number follower) {
  const auto [found, is_new] = outcomes_.try_emplace({leader, follower});
  std::vector<Option>& options = found->second;
  if (!is_new) return options;
  const Terms log = logs_[leader];
  std::vector<FollowerState> follower_states;
  if (leader == follower) {
    const auto own = std::ranges::find(log, log.back()) - log.begin();
    for (auto size = own; size <= std::ssize(log); ++size)
      follower_states.push_back(
          {{log.begin(), log.begin() + size}, Index(size)});
  } else {
    follower_states = core_.follower_states(log, logs_[follower]);
  }
  for (const FollowerState& copy : follower_states) {
    const Number number = number_of(copy.log);
    const Index match = options_.applied > 0 ? copy.match_index : 0;
    if (!options_.is_kept || options_.is_kept(copy.log) || number == follower)
      options.push_back({number, static_cast<Number>(match)});
  }
  // If any history will do, the one with the least replication is the simplest.
  // lead() tries the last option first.
  if (options_.is_kept && options_.applied == 0) std::ranges::reverse(options);
  return options;
}

void Search::add(State state) {
  state.match.clear();
  if (visited_.emplace(key_of(state), size()).second)
    states_.push_back(std::move(state));
}

// Returns the number of the applied prefix after the term, given what the
// leader with the log `leader` can commit in `state`.
Search::Number Search::applied(const State& state, Number leader) {
  Numbers known = state.match;
  const Number stored = known[state.leader - 1];
  known.erase(state.leader - 1, 1);
  std::ranges::sort(known);
  const auto [found, is_new] = committed_.emplace(known + stored + leader, 0);
  if (is_new) {
    found->second =
        core_.committed(logs_[leader], stored, {known.begin(), known.end()});
  }
  const bool is_enough =
      options_.applied == kAnyEntry || found->second >= options_.applied;
  const Index index = is_enough ? std::min(found->second, options_.applied) : 0;
  if (index <= logs_[state.applied].size()) return state.applied;
  Terms log = logs_[leader];
  log.resize(index);
  return number_of(log);
}

// Returns a key that is equal for states that differ only in which server has
// which log.
std::u16string Search::key_of(const State& state) const {
  // For each of at most nine servers: its log in bits 0 to 15, its match_index
  // in bits 16 to 31, and in bit 32 whether it leads.
  std::array<std::uint64_t, 9> servers = {};
  for (NodeId id = 1; id <= state.logs.size(); ++id) {
    std::uint64_t& one = servers[id - 1];
    one = state.logs[id - 1];
    if (state.match.empty()) continue;
    one |= std::uint64_t{state.match[id - 1]} << 16;
    if (id == state.leader) one |= std::uint64_t{1} << 32;
  }
  std::sort(servers.begin(), servers.begin() + state.logs.size());
  std::u16string key = {state.applied};
  for (std::size_t i = 0; i < state.logs.size(); ++i) {
    key += static_cast<Number>(servers[i]);
    if (!state.match.empty()) key += static_cast<Number>(servers[i] >> 16);
  }
  return key;
}

}  // namespace raft
