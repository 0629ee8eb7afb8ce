// Ways in which elections go wrong elsewhere, as scripts for a cluster.
#include "tests/paper/elections.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::election_scenarios_test {

using Logs = std::vector<std::vector<Term>>;

TEST(E_01_no_vote_leaves_before_it_is_durable) {
  Elections cluster({.term = 1});
  cluster.campaign(1);
  cluster.hold_disk(2);

  cluster.deliver(cluster.take(1, 2));
  CPPUNIT_ASSERT(!cluster.has(2, 1));
  cluster.release_disk(2);

  CPPUNIT_ASSERT(vote_in(cluster.take(2, 1)).vote_granted);
  CPPUNIT_ASSERT(cluster.stored(2) == (HardState{2, 1}));
}

TEST(E_01_a_vote_survives_a_crash) {
  Elections cluster({.term = 1});
  cluster.campaign(1);
  cluster.deliver(cluster.take(1, 2));
  cluster.take(2, 1);

  cluster.restart(2);
  cluster.deliver(vote_request(3, 2, 2));

  CPPUNIT_ASSERT(!vote_in(cluster.take(2, 3)).vote_granted);
}

TEST(E_09_an_old_leader_learns_the_new_term) {
  Elections cluster = led();
  cluster.cut(1);
  cluster.elect(2, {3});
  cluster.settle();
  cluster.heal(1);

  cluster.propose_at(1, "x");
  cluster.tick_to_heartbeat(1);
  cluster.deliver(cluster.take(1, 3));
  const Envelope refusal = cluster.take(3, 1);
  cluster.deliver(refusal);

  CPPUNIT_ASSERT(!result_in(refusal).success);
  CPPUNIT_ASSERT_EQUAL(Term{3}, result_in(refusal).term);
  ASSERT_EQUAL(Role::kFollower, cluster.role(1));
  ASSERT_EQUAL((HardState{3, kNoNode}), cluster.stored(1));
}

// Node 1 has no leader, so it must start an election within one timeout.
// Meanwhile it keeps getting messages from a replaced leader, and from a
// candidate whose log is too old, sometimes with a later term. None of these
// may restart its timer, or a candidate that can never win would keep node 1
// from trying.
TEST(E_10_only_a_vote_or_a_leader_restarts_the_timeout) {
  for (const Term later : {0u, 1u}) {
    Elections cluster({.term = 5, .logs = {{5, 5}, {}, {}}});
    for (int ticks = 0; cluster.role(1) == Role::kFollower; ++ticks) {
      CPPUNIT_ASSERT_MESSAGE("Node 1 still follows after the longest timeout.",
                             ticks < kElectionTicksMax);
      if (ticks % 3 == 0) {
        const Term term = cluster.term(1) + later;
        cluster.deliver(vote_request(2, 1, term, 0));
        cluster.deliver(
            {.from = 3,
             .to = 1,
             .message = AppendEntries{.term = term - 1, .leader_id = 3}});
        ASSERT_EQUAL((HardState{term, kNoNode}), cluster.stored(1));
      }
      cluster.tick(1);
    }
  }
}

// Two candidates of four at the same tick, each with a vote of another.
TEST(E_11_a_split_vote_is_resolved) {
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    Elections cluster({.term = 1, .logs = Logs(4), .seed = seed});
    cluster.campaign(1);
    cluster.campaign(2);
    cluster.call(1, 3);
    cluster.call(2, 4);
    cluster.settle();
    CPPUNIT_ASSERT(cluster.leaders().empty());

    int ticks = 0;
    for (; cluster.leaders().empty(); ++ticks) {
      CPPUNIT_ASSERT_MESSAGE("Nobody leads after five of the longest timeouts.",
                             ticks < 5 * kElectionTicksMax);
      cluster.pass(1);
    }
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  }
}

// Nor does who votes for it: clients would be sent to a leader that is gone.
TEST(K_14_who_misses_a_leader_names_none) {
  Elections cluster = led();
  for (NodeId id : {2u, 3u}) {
    CPPUNIT_ASSERT_EQUAL(NodeId{1}, cluster.node(id).leader());
  }

  cluster.campaign(2);
  cluster.deliver(cluster.take(2, 3));

  for (NodeId id : {2u, 3u}) {
    CPPUNIT_ASSERT_EQUAL(kNoNode, cluster.node(id).leader());
  }
}

}  // namespace raft::election_scenarios_test
