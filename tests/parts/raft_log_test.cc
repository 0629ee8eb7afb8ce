// The log by itself: what it holds where, and what it refuses to hold.
#include "raft/raft_log.h"

#include "tests/paper/small_cases.h"
#include "tests/support/death.h"
#include "tests/support/logs.h"
#include "tests/support/test.h"

namespace raft::raft_log_test {

bool is_fatal(void (*act)()) {
  return death_message(act).contains("CHECK failed");
}

// An empty log after the entry at `index`.
RaftLog log_after(Index index, Term term) {
  return RaftLog(EntryId{.index = index, .term = term});
}

TEST(an_empty_log_ends_at_0_in_term_0) {
  const RaftLog log;
  CPPUNIT_ASSERT_EQUAL(Index{0}, log.last_index());
  CPPUNIT_ASSERT_EQUAL(Term{0}, log.last_term());
}

TEST(the_first_entry_is_1_fig_2) {
  const RaftLog log = log_of({7});
  CPPUNIT_ASSERT_EQUAL(Index{1}, log.last_index());
  CPPUNIT_ASSERT_EQUAL(Term{7}, log.last_term());
  CPPUNIT_ASSERT_EQUAL(Index{1}, log.at(1).index);
}

TEST(term_at_0_is_0_the_place_that_all_logs_share) {
  CPPUNIT_ASSERT_EQUAL(Term{0}, RaftLog().term_at(0));
  CPPUNIT_ASSERT_EQUAL(Term{0}, log_of({1}).term_at(0));
  CPPUNIT_ASSERT(RaftLog().matches(0, 0));
  CPPUNIT_ASSERT(log_of({1}).matches(0, 0));
}

TEST(matches_means_that_term_at_that_index_5_3) {
  const RaftLog log = log_of({1, 1, 3});
  CPPUNIT_ASSERT(log.matches(2, 1));
  CPPUNIT_ASSERT(log.matches(3, 3));
  CPPUNIT_ASSERT(!log.matches(3, 1));
  CPPUNIT_ASSERT(!log.matches(3, 2));
  CPPUNIT_ASSERT(!log.matches(2, 3));
  CPPUNIT_ASSERT(!log.matches(0, 1));
}

TEST(matches_nothing_past_the_end_5_3) {
  CPPUNIT_ASSERT(!log_of({1, 1}).matches(3, 1));
  CPPUNIT_ASSERT(!log_of({1, 1}).matches(3, 0));
  CPPUNIT_ASSERT(!log_of({1, 1}).matches(~Index{0}, 1));
  CPPUNIT_ASSERT(!RaftLog().matches(1, 0));
}

void check_matches(EntryId base, const Terms& terms) {
  RaftLog log(base);
  std::vector<EntryId> held = {base};
  for (const Entry& entry : entries_of(base.index + 1, terms)) {
    log.append(entry);
    held.push_back({.index = entry.index, .term = entry.term});
  }
  constexpr Index kFar = Index{1} << 32;
  for (const Index index :
       std::vector<Index>{0, 1, 2, 3, 4, 5, 6, kFar, ~Index{0}}) {
    for (Term term = 0; term <= 4; ++term) {
      const bool has =
          std::count(held.begin(), held.end(), EntryId{index, term}) > 0;
      CPPUNIT_ASSERT_MESSAGE("The log has " + as_text(terms) + " after index " +
                                 as_text(base.index) + ". Index " +
                                 as_text(index) + " with term " +
                                 as_text(term) +
                                 (has ? " does not match." : " matches."),
                             log.matches(index, term) == has);
    }
  }
}

TEST(each_small_log_matches_only_its_base_and_its_entries_5_3) {
  for (const Terms& terms : all_logs(3, {1, 2, 3})) {
    check_matches({.index = 0, .term = 0}, terms);
    check_matches({.index = 2, .term = 1}, terms);
  }
}

TEST(find_conflict_by_term_skips_later_terms_5_3) {
  const RaftLog log = log_of({1, 1, 1, 4, 4, 5, 5, 6, 6, 6});
  CPPUNIT_ASSERT_EQUAL(Index{7}, log.find_conflict_by_term(10, 5));
  CPPUNIT_ASSERT_EQUAL(Index{5}, log.find_conflict_by_term(10, 4));
  CPPUNIT_ASSERT_EQUAL(Index{3}, log.find_conflict_by_term(10, 3));
  CPPUNIT_ASSERT_EQUAL(Index{0}, log.find_conflict_by_term(10, 0));
}

TEST(find_conflict_by_term_stops_at_the_end) {
  CPPUNIT_ASSERT_EQUAL(Index{3}, log_of({1, 1, 2}).find_conflict_by_term(9, 5));
  CPPUNIT_ASSERT_EQUAL(Index{0}, RaftLog().find_conflict_by_term(9, 5));
}

// Entry 2 was of term 2 before.
TEST(find_conflict_by_term_knows_nothing_that_was_deleted_5_3) {
  RaftLog log = log_of({1, 2});
  log.truncate_from(2);
  for (const Entry& entry : entries_of(2, {1, 1})) log.append(entry);
  CPPUNIT_ASSERT_EQUAL(Index{3}, log.find_conflict_by_term(3, 1));
}

// Outside the test, which an exercise shows to the learner.
Index linear_search(const RaftLog& log, Index index, Term term) {
  index = std::min(index, log.last_index());
  while (log.term_at(index) > term) --index;
  return index;
}

TEST(find_conflict_by_term_agrees_with_a_linear_search) {
  std::vector<Terms> logs = all_logs(4, {1, 2, 4});
  logs.push_back({1, 1, 1, 2, 3, 4, 4, 5, 5, 6, 6, 6});
  for (const Terms& terms : logs) {
    const RaftLog log = log_of(terms);
    for (Index index = 0; index <= log.last_index() + 2; ++index) {
      for (Term term = 0; term <= log.last_term() + 1; ++term) {
        CPPUNIT_ASSERT_EQUAL_MESSAGE("The result for index " + as_text(index) +
                                         " and term " + as_text(term) +
                                         ", in the log " + as_text(terms) + ":",
                                     linear_search(log, index, term),
                                     log.find_conflict_by_term(index, term));
      }
    }
  }
}

// Entry by entry, this would take minutes.
TEST(find_conflict_by_term_skips_a_long_term_in_one_step_5_3) {
  constexpr Index kLast = 100'000;
  RaftLog log;
  for (Index index = 1; index <= kLast; ++index) {
    log.append(entry_of(index, index <= kLast / 2 ? 1 : 2));
  }
  for (int times = 0; times < 200'000; ++times) {
    CPPUNIT_ASSERT_EQUAL(kLast / 2, log.find_conflict_by_term(kLast, 1));
  }
}

TEST(from_stops_at_the_byte_limit_L_20) {
  RaftLog log;
  for (Index index = 1; index <= 5; ++index) log.append({1, index, "1234"});

  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, log.from(1, 8).size());
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, log.from(1, 11).size());
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, log.from(1, 12).size());
  CPPUNIT_ASSERT_EQUAL(Index{4}, log.from(4, 8).front().index);
}

TEST(from_gives_one_entry_however_large_L_20) {
  RaftLog log;
  log.append({1, 1, std::string(100, 'x')});
  log.append({1, 2, "y"});

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, log.from(1, 10).size());
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, log.from(1, 0).size());
}

TEST(a_log_starts_after_its_base) {
  RaftLog log = log_after(10, 3);
  CPPUNIT_ASSERT_EQUAL(Index{11}, log.first_index());
  CPPUNIT_ASSERT_EQUAL(Index{10}, log.last_index());
  CPPUNIT_ASSERT_EQUAL(Term{3}, log.last_term());

  for (Entry& entry : entries_of(11, {3, 4})) log.append(entry);
  CPPUNIT_ASSERT_EQUAL(Index{12}, log.last_index());
  CPPUNIT_ASSERT(log.from(11, SIZE_MAX) == entries_of(11, {3, 4}));
  CPPUNIT_ASSERT(log.at(12) == entry_of(12, 4));
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).append(entry_of(10, 3)); }));
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).append(entry_of(11, 2)); }));
}

TEST(a_log_knows_the_term_of_its_base_and_of_no_entry_before) {
  CPPUNIT_ASSERT_EQUAL(Term{3}, log_after(10, 3).term_at(10));
  CPPUNIT_ASSERT(log_after(10, 3).matches(10, 3));
  CPPUNIT_ASSERT(!log_after(10, 3).matches(10, 2));
  CPPUNIT_ASSERT(!log_after(10, 3).matches(9, 3));
  CPPUNIT_ASSERT(!log_after(10, 3).matches(0, 0));
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).term_at(9); }));
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).at(10); }));
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).from(10, 1); }));
}

TEST(a_log_may_be_cut_down_to_its_base) {
  RaftLog log = log_after(10, 3);
  for (Entry& entry : entries_of(11, {3, 4})) log.append(entry);
  log.truncate_from(11);
  CPPUNIT_ASSERT_EQUAL(Index{10}, log.last_index());
  CPPUNIT_ASSERT_EQUAL(Term{3}, log.last_term());
  CPPUNIT_ASSERT(is_fatal([] { log_after(10, 3).truncate_from(10); }));
}

TEST(no_conflict_is_ruled_out_below_the_base) {
  RaftLog log = log_after(10, 3);
  for (Entry& entry : entries_of(11, {3, 4})) log.append(entry);
  CPPUNIT_ASSERT_EQUAL(Index{11}, log.find_conflict_by_term(12, 3));
  CPPUNIT_ASSERT_EQUAL(Index{9}, log.find_conflict_by_term(12, 2));
  CPPUNIT_ASSERT_EQUAL(Index{5}, log.find_conflict_by_term(5, 2));
}

TEST(an_entry_keeps_its_type) {
  RaftLog log;
  for (Index index = 1; index <= 9; ++index) {
    log.append({1, index, "x", static_cast<EntryType>(index % 2)});
  }
  log.truncate_from(8);
  log.append({1, 8, "x", static_cast<EntryType>(7)});
  CPPUNIT_ASSERT(static_cast<EntryType>(1) == log.at(7).type);
  CPPUNIT_ASSERT(static_cast<EntryType>(7) == log.at(8).type);
  CPPUNIT_ASSERT(static_cast<EntryType>(0) == log.from(4, 1).front().type);
}

TEST(an_entry_that_can_not_be_the_next_one_is_a_bug) {
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).append(entry_of(4, 1)); }));
  CPPUNIT_ASSERT(is_fatal([] { RaftLog().append(entry_of(0, 1)); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).append(entry_of(2, 1)); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 3}).append(entry_of(3, 2)); }));
}

TEST(what_is_not_there_cannot_be_asked_for_or_deleted) {
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).at(0); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).at(3); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).command_at(0); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).command_at(3); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).term_at(3); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).from(0, 1); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).from(4, 1); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).truncate_from(0); }));
  CPPUNIT_ASSERT(is_fatal([] { log_of({1, 1}).truncate_from(3); }));
}

}  // namespace raft::raft_log_test
