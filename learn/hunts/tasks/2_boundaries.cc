// Hunt 2: boundaries.
//
// A follower handles AppendEntries in five steps (Figure 2 of the Raft paper):
//
//   1. It rejects a request whose term is lower than its own.
//   2. It rejects one unless its entry at prevLogIndex has prevLogTerm.
//   3. If a new entry has the index of an existing one, but another term, it
//      deletes the existing entry and all that follow.
//   4. It appends the entries that it does not have.
//   5. It raises commitIndex to leaderCommit, but not beyond the request's last
//      entry. Without entries, that is the one at prevLogIndex.
//
// Five buggy implementations get a step wrong, but only where two cases meet.
// Add rows to the table: for each comparison in the steps, one just on either
// side of it.
//
// Here leaders change, so entries have different terms. A log lists them: in
// {1, 1, 2}, entry 3 has term 2. Indexes begin at 1. Send only what a leader
// could: terms that never decrease, and none above the request's own.
#include "learn/hunts/hunt.h"

namespace raft::hunt {

// The follower is in term 4, its log is 1 1 2, and its commitIndex is 0.
void expect(const Append& request, bool is_accepted, Log log, Index commit) {
  Follower node({.term = 4, .log = {1, 1, 2}});

  CPPUNIT_ASSERT_EQUAL(is_accepted, node.accepts(request));

  CPPUNIT_ASSERT_EQUAL(log, node.state().log);
  CPPUNIT_ASSERT_EQUAL(commit, node.state().commit_index);
}

TEST(append_entries_follows_figure_2) {
  // A request is {term, leaderId, prevLogIndex, prevLogTerm, entries,
  // leaderCommit}. Then: is it accepted? The log and commitIndex after it.
  expect({4, 2, 3, 2, {4}, 1}, true, {1, 1, 2, 4}, 1);
  // solution
  expect({3, 2, 3, 2, {3}, 0}, false, {1, 1, 2}, 0);  // the term before
  expect({4, 2, 4, 2, {4}, 0}, false, {1, 1, 2}, 0);  // a gap of one entry
  expect({4, 2, 3, 3, {4}, 0}, false, {1, 1, 2}, 0);  // another prevLogTerm
  expect({4, 2, 1, 1, {4}, 0}, true, {1, 4}, 0);  // a conflict
  expect({4, 2, 1, 1, {1}, 0}, true, {1, 1, 2}, 0);  // an entry that it has
  expect({4, 2, 2, 1, {}, 3}, true, {1, 1, 2}, 2);  // commit beyond the match
  // end
}

}  // namespace raft::hunt
