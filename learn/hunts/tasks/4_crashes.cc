// Hunt 4: crashes.
//
// A response is a promise, so a node makes its state durable first (Figure 2,
// "Persistent state"). Four buggy implementations do not, and only a crash
// shows it. Get a promise, restart the node, and see whether it keeps the
// promise. With hold_disk(), the crash comes before a write has finished.
// `log` and `entries` list the term of each entry.
#include "learn/hunts/hunt.h"

namespace raft::hunt {

TEST(an_accepted_entry_survives_a_crash) {
  Follower node({.term = 4, .log = {1}});
  const bool is_accepted = node.accepts(
      {.term = 4, .prev_log_index = 1, .prev_log_term = 1, .entries = {4}});

  node.restart();

  if (is_accepted) CPPUNIT_ASSERT(node.state().log == Log{1, 4});
}

// solution
TEST(a_vote_in_a_known_term_survives_a_crash) {
  Follower node({.term = 4});
  CPPUNIT_ASSERT(node.grants({.term = 4, .candidate_id = 2}));

  node.restart();

  CPPUNIT_ASSERT(!node.grants({.term = 4, .candidate_id = 3}));
}

TEST(a_term_without_a_vote_survives_a_crash) {
  Follower node({.term = 4});
  CPPUNIT_ASSERT(node.accepts({.term = 5, .leader_id = 2}));

  node.restart();

  CPPUNIT_ASSERT(!node.accepts({.term = 4, .leader_id = 3}));
}

TEST(no_response_claims_an_entry_before_it_is_durable) {
  Follower node({.term = 4});
  node.hold_disk();
  const bool is_accepted = node.accepts({.term = 4, .entries = {4}});
  const bool is_confirmed =
      node.accepts({.term = 4, .prev_log_index = 1, .prev_log_term = 4});

  node.restart();

  if (is_accepted || is_confirmed) CPPUNIT_ASSERT(node.state().log == Log{4});
}

// end
}  // namespace raft::hunt
