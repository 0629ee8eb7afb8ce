// A leader hands its leadership over (diss. §3.10): the nine cases of scenario
// E-24, and what late messages do.
#include <string>

#include "tests/paper/bounded_while.h"
#include "tests/paper/changing_cluster.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::transfer_scenarios_test {

TEST(E_24_successor_leads_without_an_election_timeout_3_10) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);

  CPPUNIT_ASSERT(cluster.transfer(1, 2));
  cluster.settle();

  ASSERT_EQUAL(std::set<NodeId>{2}, cluster.leaders());
  CPPUNIT_ASSERT_EQUAL(term + 1, cluster.term(2));
}

// Node 2 has missed two writes. It can be reached again when the transfer
// begins, so a TimeoutNow would start an election that it must lose.
TEST(E_24_successor_first_gets_what_it_lacks_3_10) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);
  cluster.cut(2);
  cluster.write(1, {"a", "b"});
  cluster.heal(2);
  cluster.transfer(1, 2);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      "Node 2 begins a term without the two writes.", term, cluster.term(2));

  cluster.settle_heartbeats(1, 1);

  ASSERT_EQUAL(std::set<NodeId>{2}, cluster.leaders());
  CPPUNIT_ASSERT_EQUAL(std::string("a b"), cluster.state(2));
}

// Without the entry, the successor would lose: the other member has it, and
// votes for no log that lacks it.
TEST(E_24_successor_also_gets_what_is_not_committed_3_10) {
  ChangingCluster cluster({.founders = 3});
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  cluster.transfer(1, 2);

  BOUNDED_WHILE (cluster.has(1, 2)) {
    const Envelope sent = cluster.take(1, 2);
    CPPUNIT_ASSERT_MESSAGE("TimeoutNow is out before the write is confirmed.",
                           std::holds_alternative<AppendEntries>(sent.message));
    cluster.deliver(sent);
  }
  cluster.release_disk(1);
  cluster.settle();

  ASSERT_EQUAL(std::set<NodeId>{2}, cluster.leaders());
  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(2));
}

// Only the successor has stored the write: node 3 is dead, and the leader's
// disk is slow. No voter can have more.
TEST(successor_with_the_whole_log_stands_at_once_3_10) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);
  cluster.crash(3);
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");

  cluster.transfer(1, 2);
  cluster.settle();

  CPPUNIT_ASSERT_EQUAL(term + 1, cluster.term(2));
}

TEST(dead_new_member_does_not_hold_up_a_transfer) {
  ChangingCluster cluster({.founders = 3, .servers = 4});
  cluster.crash(4);
  cluster.change(1, {1, 2, 3, 4});

  cluster.transfer(1, 2);
  cluster.settle_heartbeats(2, 1);

  ASSERT_EQUAL(std::set<NodeId>{2}, cluster.leaders());
}

TEST(E_24_dead_successor_is_given_up_after_an_election_timeout) {
  ChangingCluster cluster({.founders = 3});
  cluster.crash(2);
  cluster.transfer(1, 2);
  cluster.pass(kElectionTicksMax + kHeartbeatTicks);
  CPPUNIT_ASSERT(!cluster.node(1).is_transferring());
  cluster.write(1, {"x"});
  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(1));
}

// The client asks again before the timeout is over.
TEST(leader_gives_up_one_timeout_after_the_transfer_began_3_10) {
  ChangingCluster cluster({.founders = 3});
  cluster.crash(2);

  for (int ticks = 0; ticks <= kElectionTicksMax; ticks += kHeartbeatTicks) {
    CPPUNIT_ASSERT(cluster.transfer(1, 2));
    cluster.pass(kHeartbeatTicks);
  }

  CPPUNIT_ASSERT(cluster.node(1).propose("x"));
}

// It stands for election when the leader has given it up, and taken another
// command: it gets no vote without that.
TEST(successor_that_stores_its_vote_too_late_costs_no_write) {
  ChangingCluster cluster({.founders = 3});
  cluster.hold_disk(2);

  cluster.transfer(1, 2);
  cluster.pass(kElectionTicksMax + kHeartbeatTicks);
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{1});
  cluster.write(1, {"x"});
  cluster.release_disk(2);
  cluster.pass(4 * kElectionTicksMax);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(id));
  }
}

TEST(E_24_leader_takes_no_commands_meanwhile_3_10) {
  ChangingCluster cluster({.founders = 3});
  cluster.transfer(1, 2);
  CPPUNIT_ASSERT(!cluster.node(1).propose("x"));
  CPPUNIT_ASSERT(!cluster.change(1, {1, 2}));
}

// The successor would lack an entry again.
TEST(change_that_waits_does_not_begin_while_the_leadership_moves) {
  ChangingCluster cluster({.founders = 3, .servers = 4});
  cluster.crash(2);
  CPPUNIT_ASSERT(cluster.change(1, {1, 2, 3, 4}));
  CPPUNIT_ASSERT(cluster.transfer(1, 2));

  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT(cluster.node(1).is_transferring());
  CPPUNIT_ASSERT_EQUAL(std::string("1 2 3"), cluster.members(1));

  cluster.pass(2 * kElectionTicksMax);
  CPPUNIT_ASSERT_EQUAL(std::string("1 2 3 4"), cluster.members(1));
}

TEST(E_24_leader_is_no_successor_of_its_own) {
  ChangingCluster cluster({.founders = 3});
  CPPUNIT_ASSERT(!cluster.transfer(1, 1));
  CPPUNIT_ASSERT(!cluster.node(1).is_transferring());
}

TEST(E_24_second_request_replaces_the_first) {
  ChangingCluster cluster({.founders = 3});
  cluster.crash(2);
  cluster.transfer(1, 2);
  cluster.transfer(1, 3);
  cluster.settle();
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{3});
}

TEST(E_24_new_member_without_a_vote_is_no_successor) {
  ChangingCluster cluster({.founders = 3, .servers = 4});
  cluster.change(1, {1, 2, 3, 4});
  CPPUNIT_ASSERT(!cluster.transfer(1, 4));
}

TEST(E_24_timeout_now_of_an_older_term_means_nothing) {
  ChangingCluster cluster({.founders = 3});
  cluster.lead(2);
  cluster.lead(1);
  const Term term = cluster.term(1);
  cluster.deliver({1, 3, TimeoutNow{.term = term - 2}});
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(3));
}

TEST(E_24_timeout_now_of_another_node_means_nothing) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);
  cluster.deliver({2, 3, TimeoutNow{.term = term}});
  cluster.deliver({2, 1, TimeoutNow{.term = term}});
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(3));
  ASSERT_EQUAL(Role::kLeader, cluster.role(1));
  CPPUNIT_ASSERT_MESSAGE("The leader does not respond.", cluster.has(1, 2));
}

// The leader's message was late.
TEST(server_that_was_removed_is_no_successor) {
  ChangingCluster cluster({.founders = 4});
  cluster.change(1, {1, 2, 3});
  cluster.settle_heartbeats(3, 1);
  CPPUNIT_ASSERT(cluster.node(4).is_outside());
  CPPUNIT_ASSERT_EQUAL(NodeId{1}, cluster.node(4).leader());
  const Term term = cluster.term(4);

  cluster.deliver({1, 4, TimeoutNow{.term = term}});

  CPPUNIT_ASSERT_EQUAL(term, cluster.term(4));
}

// A leader that was removed is not asked for its vote: the result ends its
// term.
TEST(successor_answers_with_the_term_of_its_election) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);

  cluster.deliver({1, 3, TimeoutNow{.term = term}});

  std::vector<Term> terms_of_responses;
  BOUNDED_WHILE (cluster.has(3, 1)) {
    const Message message = cluster.take(3, 1).message;
    if (const auto* result = std::get_if<TimeoutNowResult>(&message)) {
      terms_of_responses.push_back(result->term);
    }
  }
  ASSERT_EQUAL(std::vector{term + 1}, terms_of_responses);
}

TEST(E_24_deposed_leader_forgets_the_transfer) {
  ChangingCluster cluster({.founders = 3});
  cluster.crash(2);
  cluster.transfer(1, 2);
  cluster.lead(3);
  CPPUNIT_ASSERT(!cluster.node(1).is_transferring());
  cluster.lead(1);
  cluster.write(1, {"x"});
  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(1));
}

TEST(lost_timeout_now_is_sent_again) {
  ChangingCluster cluster({.founders = 3});
  cluster.transfer(1, 2);
  cluster.drop_all();
  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{2});
}

TEST(member_that_lacks_least_succeeds_if_none_is_named) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(2);
  cluster.write(1, {"x"});
  cluster.heal(2);
  CPPUNIT_ASSERT(cluster.node(1).transfer_leadership());
  cluster.process(1);
  cluster.settle();
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{3});
}

TEST(M_24_successor_has_a_vote_in_c_new) {
  ChangingCluster cluster({.founders = 3, .servers = 4});
  cluster.change(1, {1, 3, 4});
  BOUNDED_WHILE (!cluster.node(1).log().configuration().is_joint()) {
    cluster.deliver_next();
  }
  CPPUNIT_ASSERT(!cluster.transfer(1, 2));
  CPPUNIT_ASSERT(cluster.transfer(1, 4));
  cluster.pass(kElectionTicksMax);
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{4});
  CPPUNIT_ASSERT_EQUAL(std::string("1 3 4"), cluster.members(3));
}

// Its members need not wait for an election timeout. It has told its client.
TEST(M_05_leader_that_was_removed_hands_over) {
  ChangingCluster cluster({.founders = 4});
  cluster.change(1, {2, 3});

  cluster.settle_heartbeats(3, 1);

  ASSERT_EQUAL(std::vector{ChangeResult::kDone}, cluster.results(1));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  CPPUNIT_ASSERT(!cluster.leaders().contains(1));
  for (NodeId id : {1, 4}) CPPUNIT_ASSERT(cluster.node(id).is_outside());
}

TEST(follower_has_no_leadership_to_transfer_3_10) {
  ChangingCluster cluster({.founders = 3});

  CPPUNIT_ASSERT(!cluster.transfer(2, 3));

  CPPUNIT_ASSERT(!cluster.node(2).is_transferring());
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, cluster.on_the_wire());
}

}  // namespace raft::transfer_scenarios_test
