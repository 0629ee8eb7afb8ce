// The commit rule (§5.3, §5.4.2), compared with its definition in all small
// cases: however the copies are spread, and whatever the leader has inherited.
#include <string>
#include <vector>

#include "tests/paper/new_leaders.h"
#include "tests/support/test.h"

namespace raft::commit_cases_test {

// The followers confirm the entries up to `matches`, while the leader's disk
// has those up to `durable`.
void check_commit(RaftNode leader,
                  const FollowerNumbers& matches,
                  Index durable) {
  const Index before = leader.commit_index();
  Index expected = before;
  for (Index index = before + 1; index <= leader.log().last_index(); ++index) {
    const bool is_own = leader.log().term_at(index) == kTerm;
    if (is_own && has_majority_reached(index, matches, durable))
      expected = index;
  }

  NodeId peer = 2;
  for (const Index match : matches) success(leader, peer++, match);
  leader.take_output();

  if (leader.commit_index() == expected) return;
  CPPUNIT_FAIL("The leader's entries have the terms [" +
               terms_in(leader.log()) + "]. Its disk has " +
               std::to_string(durable) + " of them, and its followers have " +
               in_brackets(matches) + ". Its commit index was " +
               std::to_string(before) + ", and must now be " +
               std::to_string(expected) + ", but is " +
               std::to_string(leader.commit_index()) + ".");
}

// A bare majority, or else the whole cluster, has the entries up to some index.
void check_each_index(const Inheritance& inheritance,
                      NodeId nodes,
                      int writes) {
  RaftNode leader = new_leader_with(inheritance, nodes);
  for (; writes > 0; --writes) leader.propose("x");
  next_output(leader);
  next_output(leader);
  CPPUNIT_ASSERT_EQUAL_MESSAGE("The commit index moves before any response.",
                               inheritance.commit_index,
                               leader.commit_index());
  const Index last = leader.log().last_index();
  for (Index index = inheritance.commit_index + 1; index <= last; ++index) {
    for (const NodeId last_holder : {nodes / 2 + 1, nodes}) {
      FollowerNumbers matches;
      for (NodeId peer = 2; peer <= nodes; ++peer) {
        matches.push_back(peer <= last_holder ? index : 0);
      }
      check_commit(leader, matches, last);
    }
  }
}

TEST(no_inherited_entry_is_committed_by_counting_5_4_2) {
  for (const NodeId nodes : {3u, 5u}) {
    for (const Inheritance& inheritance : inheritances()) {
      for (const int writes : {0, 1})
        check_each_index(inheritance, nodes, writes);
    }
  }
  check_each_index({.terms = std::vector<Term>(20, 3)}, 7, 20);
}

// The leader's log has the terms 3 4 4, and its disk has the first `durable`.
RaftNode leader_with_durable(Index durable, NodeId nodes) {
  RaftNode leader = new_leader_with({.terms = {3}}, nodes);
  leader.propose("x");
  if (durable >= 2) next_output(leader);
  if (durable == 3) leader.written();
  return leader;
}

TEST(the_last_own_entry_that_a_majority_has_is_committed_5_3) {
  for (NodeId nodes = 1; nodes <= 5; ++nodes) {
    for (const Index durable : {3u, 2u, 1u}) {
      const RaftNode leader = leader_with_durable(durable, nodes);
      for (const FollowerNumbers& matches : all_follower_numbers(nodes, 3)) {
        check_commit(leader, matches, durable);
      }
    }
  }
}

// The no-op is committed. Each follower gets up to two of three further
// entries.
TEST(later_commits_of_a_term_follow_the_same_rule_5_3) {
  for (NodeId nodes = 2; nodes <= 5; ++nodes) {
    RaftNode leader = started_leader_of({}, nodes);
    for (NodeId peer = 2; peer <= nodes; ++peer) success(leader, peer, 1);
    for (int writes = 0; writes < 3; ++writes) leader.propose("x");
    leader.take_output();
    for (const Index durable : {1u, 4u}) {
      if (durable == 4) leader.written();
      for (FollowerNumbers matches : all_follower_numbers(nodes, 2)) {
        for (Index& match : matches) ++match;  // for the no-op
        check_commit(leader, matches, durable);
      }
    }
  }
}

// Of five nodes, all have entry 1, and then only node 2 responds any more.
TEST(followers_that_fall_silent_still_count_as_members_5_3) {
  RaftNode leader = started_leader_of({}, 5);
  for (NodeId peer = 2; peer <= 5; ++peer) success(leader, peer, 1);
  leader.propose("x");
  for (int ticks = 0; ticks < 3 * kElectionTicksMax; ++ticks) {
    hear_from_followers(leader);  // only if it would otherwise step down
    leader.tick();
    success(leader, 2, 2);
    next_output(leader);
  }

  CPPUNIT_ASSERT_EQUAL(Index{1}, leader.commit_index());
}

// Of five nodes, node 2 stores entry 2 and falls silent. Nodes 3 and 4 keep
// responding, and much later node 3 has the entry too.
TEST(the_copy_of_a_follower_that_has_fallen_silent_still_counts_5_3) {
  RaftNode leader = started_leader_of({}, 5);
  leader.propose("x");
  next_output(leader);
  success(leader, 2, 2);
  for (int ticks = 0; ticks < 3 * kElectionTicksMax; ++ticks) {
    leader.tick();
    for (const NodeId peer : {3u, 4u}) success(leader, peer, 1);
    next_output(leader);
  }

  success(leader, 3, 2);
  next_output(leader);

  CPPUNIT_ASSERT_EQUAL(Index{2}, leader.commit_index());
}

// The leader's log has the terms 3 4 4, and no room for a further write.
TEST(a_leader_that_refuses_writes_commits_by_the_same_rule_5_4_2) {
  const RaftNode leader = started_leader_in({.term = kTerm,
                                             .log = log_of({3, kTerm, kTerm}),
                                             .uncommitted_bytes_max = 1});
  CPPUNIT_ASSERT(leader.is_overloaded());

  for (const FollowerNumbers& matches : all_follower_numbers(3, 3))
    check_commit(leader, matches, 3);
}

}  // namespace raft::commit_cases_test
