// Compares the answers, which take shortcuts, with an exhaustive search of all
// small logs.
#include <array>
#include <map>
#include <set>
#include <vector>

#include "learn/ask/ask.h"
#include "learn/ask/history.h"
#include "tests/support/test.h"

namespace raft::ask_history_test {

using Entries = std::set<std::pair<Index, Term>>;

constexpr std::size_t kServers = 3;
// The logs under test have entries of so many terms. Histories go on for two
// more, whose entries may overwrite others, but must be gone again at the end.
constexpr Term kTerms = 3;
// The most entries that the leader of each term appends.
constexpr std::array<std::size_t, kTerms + 2> kEntries = {1, 2, 1, 1, 1};

// Adds to `all` each reachable set of logs, with the entries that may have been
// applied. `entries` has the number of entries that each term's leader appends,
// or 0 for no leader. The recursion tries every way to complete it.
void play(std::vector<std::size_t> entries, std::map<Logs, Entries>& all) {
  if (entries.size() < kEntries.size()) {
    const std::size_t most = kEntries[entries.size()];
    entries.push_back(0);
    for (; entries.back() <= most; ++entries.back()) play(entries, all);
    return;
  }
  Search search(Logs(kServers), {.applied = kAnyEntry});
  for (Term term = 1; term <= entries.size(); ++term) {
    const std::size_t count = entries[term - 1];
    if (count > 0) search.play({.term = term, .entries = count});
  }
  for (std::size_t i = 0; i < search.size(); ++i) {
    auto [term, leader, logs, applied, text] = search.step(i);
    std::ranges::sort(logs);
    const bool is_small = std::ranges::all_of(logs, [](const Terms& log) {
      return log.empty() || log.back() <= kTerms;
    });
    if (!is_small) continue;
    Entries& applied_entries = all[logs];  // This adds the logs in any case.
    for (Index index = 1; index <= applied.size(); ++index)
      applied_entries.emplace(index, applied[index - 1]);
  }
}

const std::map<Logs, Entries>& all_histories() {
  static const std::map<Logs, Entries> all = [] {
    std::map<Logs, Entries> found;
    play({}, found);
    return found;
  }();
  return all;
}

// Decodes a number in mixed radix: each digit is the count of one term's
// entries.
Terms log_of_number(std::size_t number) {
  Terms log;
  for (Term term = 1; term <= kTerms; ++term) {
    const std::size_t digits = kEntries[term - 1] + 1;
    log.insert(log.end(), number % digits, term);
    number /= digits;
  }
  return log;
}

TEST(short_cuts_miss_no_history) {
  constexpr std::size_t kLogs = 12;  // the values of log_of_number(): 2 * 3 * 2
  for (std::size_t number = 1; number < kLogs * kLogs * kLogs; ++number) {
    Question question{.logs = {log_of_number(number % kLogs),
                               log_of_number(number / kLogs % kLogs),
                               log_of_number(number / kLogs / kLogs)},
                      .asks = Asks::kArise};
    if (!std::ranges::is_sorted(question.logs)) continue;
    const auto found = all_histories().find(question.logs);
    const bool can_arise = found != all_histories().end();
    CPPUNIT_ASSERT_EQUAL(can_arise, answer_to(question).answer == "Yes.");
    if (!can_arise) continue;
    for (const auto& [index, term] : question.entries()) {
      // Now it also asks whether a server may have applied this entry.
      question.entry = {index, term};
      CPPUNIT_ASSERT_EQUAL(found->second.contains({index, term}),
                           history_of(question).is_yes());
    }
  }
}

TEST(fate_of_an_entry_agrees_with_four_more_terms_played_out) {
  for (const auto& [logs, applied] : all_histories()) {
    Search search(logs);
    for (const Term term : {kTerms + 1, kTerms + 2, kTerms + 3})
      search.play({.term = term});
    search.play({.term = kTerms + 4, .is_last = true});
    std::set<Terms> leaders;  // the logs of all possible later leaders
    for (std::size_t i = 1; i < search.size(); ++i) {
      const StoryStep step = search.step(i);
      leaders.insert(step.logs[step.leader - 1]);
    }
    // An entry can be lost if such a leader lacks it, and can still be
    // committed if one has it.
    for (const Asks asks : {Asks::kLost, Asks::kCommittable}) {
      const Question question{.logs = logs, .asks = asks};
      std::vector<EntryId> entries = question.entries();
      std::erase_if(entries, [&](const EntryId& entry) {
        return std::ranges::none_of(leaders, [&](const Terms& log) {
          return has_entry(log, entry) == (asks == Asks::kCommittable);
        });
      });
      CPPUNIT_ASSERT(entries == answer_to(question).entries);
    }
  }
}

}  // namespace raft::ask_history_test
