// The precompiled header for a learner's tests. hunt.h takes longer to compile
// than the tests, so pack.mjs compiles it when the site is built, on top of
// book/write/given.h.
#pragma once

#include "learn/hunts/hunt.h"

// Never called. It instantiates the templates that most tests use, so that the
// browser need not do that. Only the types matter: the values are arbitrary.
inline void instantiate_for_hunts(raft::hunt::Cluster cluster) {
  using namespace raft::hunt;
  Follower node({.log = {1}});
  node.accepts({.entries = {1}});
  cluster.elect(1, {2});
  NodeState state = cluster.state(1);
  const std::optional<Log> answer = cluster.answer(0);
  CPPUNIT_ASSERT(state == node.state());
  CPPUNIT_ASSERT_EQUAL(state.log, Log(*answer));
  CPPUNIT_ASSERT_EQUAL(state.match_index[2], state.commit_index);
  CPPUNIT_ASSERT_EQUAL(true, false);
}
