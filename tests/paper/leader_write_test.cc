// A leader's own write, how much it takes on, and what becomes of its proposals
// when it is deposed. The rest is in commit_scenarios_test.cc.
#include "tests/paper/elections.h"
#include "tests/support/test.h"

namespace raft::leader_write_test {

// Of a candidate that will not get the vote.
RequestVote late_request(Term term) {
  return favored({.term = term, .candidate_id = 3});
}

// While it writes, another leader takes the entry away. Then it leads again,
// and has less than it has written.
TEST(L_22_a_write_of_an_older_term_of_mine_is_not_counted) {
  Elections cluster = led();
  cluster.hold_disk(1);
  for (const char* command : {"x", "y", "z"}) cluster.propose_at(1, command);
  cluster.drop_all();
  cluster.elect(2, {3});
  cluster.deliver(cluster.take(2, 1));
  CPPUNIT_ASSERT_EQUAL(std::string("2 3"), cluster.terms(1));

  cluster.release_disk(1);
  CPPUNIT_ASSERT_EQUAL(std::string("2 3"), terms_in(cluster.disk(1)));
  CPPUNIT_ASSERT_EQUAL(cluster.term(2), cluster.stored(1).current_term);
  CPPUNIT_ASSERT(result_in(cluster.take(1, 2)).success);
  cluster.drop_all();
  cluster.elect(1, {3});
  cluster.settle();
  cluster.hold_disk(1);
  const Index index = cluster.propose_at(1, "w");
  cluster.call(1, 2);

  CPPUNIT_ASSERT_EQUAL(Index{4}, index);
  CPPUNIT_ASSERT_EQUAL(index, cluster.node(1).match_index(2));
  CPPUNIT_ASSERT_EQUAL(index - 1, cluster.node(1).commit_index());
  cluster.release_disk(1);
  CPPUNIT_ASSERT_EQUAL(index, cluster.node(1).commit_index());
}

// The leader has told a client, and dies with its own write under way.
TEST(L_24_what_followers_stored_outlives_a_leader_that_did_not) {
  Elections cluster = led();
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  cluster.call(1, 2);
  cluster.call(1, 3);
  CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(1)));
  CPPUNIT_ASSERT_EQUAL(std::string(""), commands_in(cluster.disk(1)));

  cluster.crash(1);
  cluster.elect_and_settle(2, {3});
  CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(3)));
  cluster.restart(1);
  cluster.settle_heartbeats(3, 2);

  CPPUNIT_ASSERT(cluster.disk(1) == cluster.disk(2));
  CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(1)));
}

TEST(L_24_the_leaders_copy_counts_once_it_is_durable) {
  Elections cluster = led();
  cluster.hold_disk(1);
  const Index index = cluster.propose_at(1, "x");
  cluster.call(1, 2);
  cluster.tick(1, kHeartbeatTicks);
  CPPUNIT_ASSERT_EQUAL(index, cluster.node(1).match_index(2));
  CPPUNIT_ASSERT_EQUAL(index - 1, cluster.node(1).commit_index());

  cluster.release_disk(1);

  CPPUNIT_ASSERT_EQUAL(index, cluster.node(1).commit_index());
  CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(1)));
}

TEST(L_26_too_much_that_is_not_committed_is_refused) {
  RaftNode leader = started_leader_in({.uncommitted_bytes_max = 100});
  const std::string command(30, 'x');
  for (int i = 0; i < 4; ++i) CPPUNIT_ASSERT(leader.propose(command));
  next_output(leader);
  CPPUNIT_ASSERT(leader.is_overloaded());
  for (int i = 0; i < 40; ++i) CPPUNIT_ASSERT(!leader.propose(command));
  CPPUNIT_ASSERT_EQUAL(Index{5}, leader.log().last_index());

  leader.receive(
      {.from = 2,
       .to = 1,
       .message = AppendEntriesResult{
           .term = 1, .success = true, .match_index = 2, .match_term = 1}});
  next_output(leader);

  CPPUNIT_ASSERT_EQUAL(Index{2}, leader.commit_index());
  CPPUNIT_ASSERT(leader.propose(command));
  CPPUNIT_ASSERT(!leader.propose(command));
}

// Each term begins with one entry, whatever the log holds from earlier terms.
TEST(L_26_the_first_entry_of_a_term_is_never_refused) {
  RaftNode leader = started_leader_in({.uncommitted_bytes_max = 1});
  CPPUNIT_ASSERT(leader.propose("x"));
  CPPUNIT_ASSERT(leader.is_overloaded());

  leader.receive({.from = 3, .to = 1, .message = late_request(2)});
  CPPUNIT_ASSERT(!leader.is_overloaded());
  make_leader(leader, 3, [&] { next_output(leader); });

  CPPUNIT_ASSERT_EQUAL(std::string("1 1 3"), terms_in(leader.log()));
  CPPUNIT_ASSERT(leader.propose("x"));
}

// Its entries are in the follower's log already, but not on its disk.
TEST(L_28_a_repeat_is_not_acknowledged_while_the_first_is_written) {
  Elections cluster = led();
  const Index index = cluster.propose_at(1, "x");
  cluster.hold_disk(2);
  const Envelope call = cluster.take(1, 2);
  cluster.deliver(call);
  cluster.deliver(call);
  CPPUNIT_ASSERT(!cluster.has(2, 1));

  cluster.release_disk(2);

  for (int times = 0; times < 2; ++times) {
    CPPUNIT_ASSERT_EQUAL(index, result_in(cluster.take(2, 1)).match_index);
  }
  CPPUNIT_ASSERT(!cluster.has(2, 1));
}

}  // namespace raft::leader_write_test
