// A log that forgets its first entries is the same log behind them (§7).
#include <iterator>
#include <malloc.h>
#include <random>

#include "raft/raft_log.h"
#include "tests/paper/small_cases.h"
#include "tests/support/equal.h"
#include "tests/support/logs.h"
#include "tests/support/test.h"

namespace raft::raft_log_forgets_test {

// Three commands of this size fill a block.
constexpr std::size_t kLargeBytes = 30 * 1024;

Entry large_entry(Index index, Term term) {
  Entry entry = entry_of(index, term);
  entry.command.resize(kLargeBytes, 'x');
  return entry;
}

RaftLog forgetful_log_of(std::vector<Term> terms, Index first) {
  RaftLog log = log_of(std::move(terms));
  log.forget_before(first);
  return log;
}

TEST(last_forgotten_entry_is_the_base) {
  const RaftLog log = forgetful_log_of({1, 2, 2, 3, 3}, 4);
  ASSERT_EQUAL((EntryId{.index = 3, .term = 2}), log.base());
  CPPUNIT_ASSERT_EQUAL(Index{4}, log.first_index());
  CPPUNIT_ASSERT_EQUAL(Index{5}, log.last_index());
  ASSERT_EQUAL(entries_of(4, {3, 3}), entries_in(log));
}

TEST(log_that_forgets_all_ends_with_its_base) {
  const RaftLog log = forgetful_log_of({1, 2, 3}, 4);
  ASSERT_EQUAL((EntryId{.index = 3, .term = 3}), log.base());
  CPPUNIT_ASSERT_EQUAL(Index{3}, log.last_index());
  CPPUNIT_ASSERT_EQUAL(Term{3}, log.last_term());
  CPPUNIT_ASSERT(log.is_up_to_date(3, 3));
  CPPUNIT_ASSERT(!log.is_up_to_date(9, 2));
}

TEST(term_that_began_in_forgotten_entries_goes_on) {
  const RaftLog log = forgetful_log_of({1, 2, 2, 2, 3}, 4);
  CPPUNIT_ASSERT_EQUAL(Term{2}, log.term_at(3));
  CPPUNIT_ASSERT_EQUAL(Term{2}, log.term_at(4));
  CPPUNIT_ASSERT_EQUAL(Index{4}, log.find_conflict_by_term(5, 2));
  // All that is forgotten may match.
  CPPUNIT_ASSERT_EQUAL(Index{2}, log.find_conflict_by_term(5, 1));
  CPPUNIT_ASSERT_EQUAL(Index{1}, log.find_conflict_by_term(1, 1));
}

// `log` is what remains of `whole`. It now forgets the entries before `first`.
void check_forgetting(const RaftLog& whole, RaftLog& log, Index first) {
  const std::string where = "The log [" + terms_in(whole) +
                            "] starts at entry " + as_text(log.first_index()) +
                            ", and `first` is " + as_text(first) + ". ";

  log.forget_before(first);

  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "The base's index:", first - 1, log.base().index);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(where + "The first run's term:",
                               whole.term_at(first - 1),
                               log.base().term);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      where + "The last index:", whole.last_index(), log.last_index());
  for (Index index = first - 1; index <= whole.last_index(); ++index) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        where + "The term at index " + as_text(index) + ":",
        whole.term_at(index),
        log.term_at(index));
  }
}

TEST(each_small_log_keeps_its_terms_through_two_compactions) {
  for (const Terms& terms : all_logs(4, {1, 2, 3, 5})) {
    const RaftLog whole = log_of(terms);
    for (Index first = 1; first <= terms.size() + 1; ++first) {
      RaftLog once = whole;
      check_forgetting(whole, once, first);
      for (Index second = first; second <= terms.size() + 1; ++second) {
        RaftLog twice = once;
        check_forgetting(whole, twice, second);
      }
    }
  }
}

#pragma GCC diagnostic ignored "-Wdeprecated-declarations"  // by glibc 2.33
// Where a sanitizer counts the memory, both numbers are 0.
TEST(forgotten_entries_take_no_memory) {
  const auto allocated = [] {
    const struct mallinfo now = mallinfo();
    return static_cast<std::size_t>(now.uordblks + now.hblkhd);
  };
  const std::size_t before = allocated();
  RaftLog log;
  for (Index index = 1; index <= 6; ++index) log.append(large_entry(index, 1));
  log.forget_before(4);
  CPPUNIT_ASSERT_MESSAGE("Entries 1 to 3 still take memory.",
                         allocated() < before + 4 * kLargeBytes);
  log.forget_before(7);
  CPPUNIT_ASSERT_MESSAGE("Entries 4 to 6 still take memory.",
                         allocated() < before + kLargeBytes);
}

TEST(end_of_the_log_is_counted_in_whole_blocks) {
  RaftLog log;
  for (Index index = 1; index <= 7; ++index) log.append(large_entry(index, 1));
  CPPUNIT_ASSERT_EQUAL(Index{8}, log.first_within(0));
  CPPUNIT_ASSERT_EQUAL(Index{7}, log.first_within(kLargeBytes));
  CPPUNIT_ASSERT_EQUAL(Index{7}, log.first_within(3 * kLargeBytes));
  CPPUNIT_ASSERT_EQUAL(Index{4}, log.first_within(4 * kLargeBytes));
  CPPUNIT_ASSERT_EQUAL(Index{1}, log.first_within(7 * kLargeBytes));
  log.forget_before(6);
  CPPUNIT_ASSERT_EQUAL(Index{6}, log.first_within(7 * kLargeBytes));
}

TEST(log_does_what_a_vector_without_its_beginning_does) {
  std::mt19937_64 random(1);
  RaftLog log;
  std::vector<Entry> model;  // all entries, the forgotten ones too
  Term term = 1;
  Index first = 1;
  for (int step = 0; step < 20'000; ++step) {
    if (random() % 100 == 0) {
      first += random() % (model.size() + 2 - first);
      log.forget_before(first);
    }
    if (random() % 100 == 0 && first <= model.size()) {
      model.resize(first - 1 + random() % (model.size() + 1 - first));
      log.truncate_from(model.size() + 1);
    }
    term += random() % 50 == 0 ? 1 : 0;
    const std::size_t bytes_max = random() % 20 == 0 ? 100'000 : 100;
    model.push_back({.term = term,
                     .index = model.size() + 1,
                     .command = std::string(random() % bytes_max, 'x')});
    log.append(model.back());

    CPPUNIT_ASSERT_EQUAL(first, log.first_index());
    CPPUNIT_ASSERT_EQUAL(Index{model.size()}, log.last_index());
    const Index index = first + random() % (model.size() + 1 - first);
    CPPUNIT_ASSERT(log.at(index) == model[index - 1]);
    std::size_t bytes = 0;
    for (Index i = index; i <= model.size(); ++i) {
      bytes += model[i - 1].command.size();
    }
    CPPUNIT_ASSERT_EQUAL(bytes, log.bytes_from(index));
    CPPUNIT_ASSERT(log.bytes_from(log.first_within(bytes)) <= bytes);
  }
  model.erase(model.begin(), model.end() - std::ssize(entries_in(log)));
  CPPUNIT_ASSERT(entries_in(log) == model);
}

}  // namespace raft::raft_log_forgets_test
