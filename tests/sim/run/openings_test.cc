// Which disks leave an opening for the faults of an aimed run.
#include "tests/sim/run/openings.h"

#include "tests/support/test.h"

namespace raft::openings_test {

// Node 1 has won term 2 with all votes, and its entry 5 is everywhere.
std::vector<Elector> three_nodes() {
  std::vector<Elector> electors;
  for (NodeId id = 1; id <= 3; ++id) {
    electors.push_back({.id = id,
                        .ballot = {.current_term = 2, .voted_for = 1},
                        .last = {.index = 5, .term = 2},
                        .members = {.members = {1, 2, 3}}});
  }
  return electors;
}

void take_committed_entry_from(Elector& elector) {
  elector.last.index = 4;
  elector.has_all_committed = false;
}

TEST(a_committed_entry_on_a_majority_leaves_no_opening_5_4) {
  std::vector<Elector> electors = three_nodes();
  take_committed_entry_from(electors[2]);

  CPPUNIT_ASSERT(!find_opening(electors, 2));
}

TEST(a_committed_entry_on_a_minority_is_an_opening_5_4) {
  std::vector<Elector> electors = three_nodes();
  take_committed_entry_from(electors[1]);
  take_committed_entry_from(electors[2]);

  const Opening expected{.candidate = 2, .voters = {2, 3}};
  CPPUNIT_ASSERT(find_opening(electors, 2) == expected);
}

TEST(a_later_last_term_without_the_committed_entry_is_an_opening_fig_8) {
  std::vector<Elector> electors = three_nodes();
  take_committed_entry_from(electors[2]);
  electors[2].last.term = 3;

  const Opening expected{.candidate = 3, .voters = {1, 2, 3}};
  CPPUNIT_ASSERT(find_opening(electors, 4) == expected);
}

TEST(a_won_term_is_an_opening_only_if_a_vote_is_not_stored_5_2) {
  std::vector<Elector> electors = three_nodes();
  electors[2].ballot = {.current_term = 1};
  CPPUNIT_ASSERT(!find_opening(electors, 2));

  electors[1].ballot.voted_for = kNoNode;

  const Opening expected{.candidate = 3, .voters = {2, 3}};
  CPPUNIT_ASSERT(find_opening(electors, 2) == expected);
}

TEST(an_opening_needs_a_majority_of_both_configurations_6) {
  std::vector<Elector> electors = three_nodes();
  take_committed_entry_from(electors[2]);
  electors[2].members = {.members = {1, 2, 3}, .new_members = {3}};
  CPPUNIT_ASSERT(!find_opening(electors, 2));

  electors[2].members = {.members = {3}};

  const Opening expected{.candidate = 3, .voters = {3}};
  CPPUNIT_ASSERT(find_opening(electors, 2) == expected);
}

}  // namespace raft::openings_test
