// Search (search.h) lists all logs that a cluster can reach from given logs,
// but it explores only one term at a time. This tests that events in random
// order reach no logs that it misses. A log is the list of its entries' terms.
#include <random>
#include <set>
#include <vector>

#include "learn/ask/search.h"
#include "tests/paper/elections.h"
#include "tests/support/test.h"

namespace raft::ask_order_test {

// The number of new terms with a leader that the comparison covers.
constexpr Term kLeadersMax = 2;

// Messages come in any order, late, twice or never, while servers stand for
// election, crash and restart, also while they write.
class RandomCluster : public Elections {
 public:
  // With a `message_bytes_max` of 0, an AppendEntries has at most one entry.
  RandomCluster(const Logs& logs, Term term, unsigned seed)
      : Elections({.term = term, .logs = logs, .message_bytes_max = 0}),
        random_(seed) {}

  void step() {
    const NodeId id = 1 + random_below(size());
    const std::size_t roll = random_below(60);
    const bool can_stand = role(id) != Role::kLeader && !is_held(id);
    if (roll < 2 && can_stand) return campaign(id);
    if (roll == 2) return restart(id);
    if (roll < 5) return is_held(id) ? release_disk(id) : hold_disk(id);
    for (NodeId other = 1; other <= size(); ++other) {
      // If a message waits on this link, usually move it into late_.
      if (has(id, other) && random_below(3) > 0)
        late_.push_back(take(id, other));
    }
    if (late_.empty()) return;
    const std::size_t message = random_below(late_.size());
    deliver(late_[message]);
    if (random_below(5) > 0)
      late_.erase(late_.begin() + std::ptrdiff_t(message));
  }

  Logs logs() const {
    Logs logs;
    for (NodeId id = 1; id <= size(); ++id) logs.push_back(terms_of(disk(id)));
    return logs;
  }

 private:
  std::size_t random_below(std::size_t count) { return random_() % count; }

  std::mt19937 random_;
  std::vector<Envelope> late_;  // delayed messages, to deliver in any order
};

// Returns each sorted set of logs that the search reaches after the term
// `last`.
std::set<Logs> found_by_search(const Logs& logs, Term last) {
  Search search(logs);
  for (Term i = 1; i <= kLeadersMax; ++i) search.play({.term = last + i});
  std::set<Logs> found;
  for (std::size_t i = 0; i < search.size(); ++i) {
    Logs state = search.step(i).logs;
    std::ranges::sort(state);
    found.insert(std::move(state));
  }
  return found;
}

// Renumbers the terms after `last` as the search does, skipping those without a
// leader, and sorts the logs.
Logs renumbered(Logs logs, Term last, const std::set<Term>& led) {
  for (Terms& log : logs) {
    for (Term& term : log) {
      if (term > last) {
        term = last + 1 + Term(std::distance(led.begin(), led.find(term)));
      }
    }
  }
  std::ranges::sort(logs);
  return logs;
}

// `last` is the term in which all servers start.
void run_at_random(const Logs& logs, Term last, unsigned runs) {
  const std::set<Logs> found = found_by_search(logs, last);
  for (unsigned seed = 1; seed <= runs; ++seed) {
    RandomCluster run(logs, last, seed);
    std::set<Term> led;
    for (int i = 0; i < 300; ++i) {
      run.step();
      for (NodeId id : run.leaders()) led.insert(run.term(id));
      if (led.size() > kLeadersMax) break;
      CPPUNIT_ASSERT_MESSAGE("seed " + std::to_string(seed),
                             found.contains(renumbered(run.logs(), last, led)));
    }
  }
}

TEST(no_order_of_events_leads_elsewhere) {
  run_at_random({{1, 2}, {1, 1}, {1}}, /*last=*/2, /*runs=*/150);
  run_at_random({{1, 2}, {1, 2}, {1}, {1}, {1, 3}}, /*last=*/3, /*runs=*/50);
}

}  // namespace raft::ask_order_test
