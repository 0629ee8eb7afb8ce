// Hunt 1: one rule.
//
// Four buggy implementations grant a vote when they must not. Write a test for
// each reason to refuse one:
//
//   1. Copy the example test, and give the copy a name of its own.
//   2. Change a number, so that the node must refuse.
//   3. Assert !is_granted, and run the tests.
//
// A candidate asks each node for its vote. The node must refuse if:
//
//   - the candidate's term is lower than its own;
//   - it has voted for another candidate in that term (a later term starts
//     without a vote);
//   - the candidate's log is less up-to-date than its own: the last entry has a
//     lower term, or it has the same term and the log is shorter.
//
// That is "RequestVote RPC" in Figure 2, and §5.4.1, of the Raft paper:
// https://raft.github.io/raft.pdf.
//
// A Follower is node 1, and candidates are 2 to 5. It starts with a `term`, a
// `log`, and perhaps a vote in that term. C++ needs them in this order:
//
//   Follower node({.term = 4, .log = {1, 3}, .voted_for = 3});
//
// A log lists the terms of its entries. hunt.h has the details.
#include "learn/hunts/hunt.h"

namespace raft::hunt {

// A "core" is the code that decides. A test finds a bug if it fails on that
// core, and passes on the correct ones.
TEST(the_first_candidate_gets_the_vote) {
  // Its log has two entries, of the terms 1 and 3.
  Follower node({.term = 4, .log = {1, 3}});

  // The request names the index and the term of the candidate's last entry.
  const bool is_granted = node.grants(
      {.term = 5, .candidate_id = 2, .last_log_index = 2, .last_log_term = 3});

  // The test fails if this is false. For a refusal, assert !is_granted.
  CPPUNIT_ASSERT(is_granted);
}

// solution
// A request that deserves the vote. Each test spoils it in one way.
RequestVote good_request() {
  return {
      .term = 5, .candidate_id = 2, .last_log_index = 2, .last_log_term = 3};
}

TEST(a_second_candidate_of_the_term_is_refused) {
  Follower node({.term = 5, .log = {1, 3}, .voted_for = 3});
  CPPUNIT_ASSERT(!node.grants(good_request()));
}

TEST(a_candidate_of_an_older_term_is_refused) {
  Follower node({.term = 6, .log = {1, 3}});
  CPPUNIT_ASSERT(!node.grants(good_request()));
}

TEST(a_shorter_log_is_refused) {
  Follower node({.term = 4, .log = {1, 3, 3}});
  CPPUNIT_ASSERT(!node.grants(good_request()));
}

TEST(a_longer_log_with_an_older_last_term_is_refused) {
  Follower node({.term = 4, .log = {4}});
  CPPUNIT_ASSERT(!node.grants(good_request()));
}

// end
}  // namespace raft::hunt
