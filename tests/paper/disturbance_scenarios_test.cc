// Servers that were cut off, that hear only some of the others, or that have
// left the cluster. None of them may depose a leader that works, and no leader
// may stay that can't commit (§6, diss. §4.2.3, 6.2 and 9.6).

#include "tests/paper/bounded_while.h"
#include "tests/paper/changing_cluster.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::disturbance_scenarios_test {

constexpr int kLong = 100 * kElectionTicksMax;

RequestVote request_of(NodeId candidate_id, Term term) {
  return {.term = term,
          .candidate_id = candidate_id,
          .last_log_index = 99,
          .last_log_term = term - 1};
}

// What the node says to a request for its vote.
RequestVoteResult ask(ChangingCluster& cluster, NodeId to, RequestVote args) {
  cluster.deliver({.from = args.candidate_id, .to = to, .message = args});
  return vote_in(cluster.take(to, args.candidate_id));
}

// The leader leads on for long, in its term, and commits.
void assert_undisturbed(ChangingCluster& cluster, NodeId leader) {
  const Term term = cluster.term(leader);
  cluster.pass(kLong);
  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{leader});
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(leader));
  const Index index = cluster.propose_at(leader, "x");
  cluster.settle();
  CPPUNIT_ASSERT(cluster.node(leader).commit_index() >= index);
}

TEST(E_14_leader_that_reaches_nobody_steps_down) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(1);
  cluster.pass(kElectionTicksMax + kHeartbeatTicks);
  CPPUNIT_ASSERT(cluster.role(1) != Role::kLeader);
}

// Its heartbeats arrive, so nobody else would stand for election.
TEST(E_14_leader_that_hears_nobody_steps_down) {
  ChangingCluster cluster({.founders = 3});
  for (NodeId id : {2, 3}) cluster.cut_one_way(id, 1);

  cluster.pass(kElectionTicksMax + kHeartbeatTicks);
  const Role role = cluster.role(1);
  cluster.pass(2 * kElectionTicksMax);

  CPPUNIT_ASSERT(role != Role::kLeader);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  CPPUNIT_ASSERT(!cluster.leaders().contains(1));
}

// Nodes 1, 2 and 3 are the members, while 4, 5 and 6 catch up.
TEST(servers_without_a_vote_neither_keep_nor_depose_a_leader) {
  const auto role_without = [](const std::set<NodeId>& dead) {
    ChangingCluster cluster({.founders = 3, .servers = 6});
    for (NodeId id : dead) cluster.crash(id);
    cluster.change(1, {1, 2, 3, 4, 5, 6});
    cluster.pass(kElectionTicksMax + 2 * kHeartbeatTicks);
    return cluster.role(1);
  };
  ASSERT_EQUAL(Role::kLeader, role_without({4, 5, 6}));
  ASSERT_EQUAL(Role::kFollower, role_without({2, 3, 6}));
}

TEST(E_15_node_that_was_cut_off_does_not_depose_the_leader) {
  ChangingCluster cluster({.founders = 3});
  const HardState before = cluster.stored(3);
  cluster.cut(3);
  assert_undisturbed(cluster, 1);
  ASSERT_EQUAL(before, cluster.stored(3));
  cluster.heal(3);
  assert_undisturbed(cluster, 1);
  CPPUNIT_ASSERT_EQUAL(cluster.term(1), cluster.term(3));
}

TEST(E_15_node_that_asks_for_pre_votes_has_no_leader_9_6) {
  ChangingCluster cluster({.founders = 3});
  cluster.read(3, 7);
  cluster.tick(3, kElectionTicksMax + kHeartbeatTicks);
  ASSERT_EQUAL(Role::kPreCandidate, cluster.role(3));
  CPPUNIT_ASSERT_EQUAL(kNoNode, cluster.node(3).leader());
  CPPUNIT_ASSERT_MESSAGE("It still asks for a read index, now at kNoNode.",
                         !cluster.has(3, kNoNode));
}

TEST(node_that_is_alone_grants_its_own_pre_vote_9_6) {
  ASSERT_EQUAL(Role::kLeader, ChangingCluster({.founders = 1}).role(1));
}

// Or it would begin a new term with each timeout.
TEST(E_15_candidate_that_loses_asks_for_pre_votes_again) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(3);
  cluster.skip_pre_vote(3);
  const Term term = cluster.term(3);
  cluster.pass(kLong);
  CPPUNIT_ASSERT(cluster.role(3) == Role::kPreCandidate);
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(3));
}

// When node 3 grants its own, node 2 may hear a leader again.
TEST(pre_votes_of_two_attempts_do_not_add_up) {
  ChangingCluster cluster({.founders = 5, .leader = kNoNode});
  const Term term = cluster.term(1);
  for (NodeId voter : {2, 3}) {
    cluster.tick(1, kElectionTicksMax);
    cluster.deliver(
        {voter, 1, RequestVoteResult{.term = term, .vote_granted = true}});
  }
  ASSERT_EQUAL(Role::kPreCandidate, cluster.role(1));
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(1));
}

// The leader is cut off, and steps down. All nodes had voted for it.
TEST(votes_of_a_won_election_are_no_pre_votes) {
  ChangingCluster cluster({.founders = 3});
  const Term term = cluster.term(1);
  cluster.cut(1);
  cluster.pass(4 * kElectionTicksMax);
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(1));
}

// Such a switch failed at Cloudflare in 2020: six hours without writes.
TEST(E_16_two_nodes_that_do_not_hear_each_other_change_no_leader) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut_link(1, 3);
  assert_undisturbed(cluster, 1);
}

TEST(E_17_nodes_that_hear_one_other_change_no_leader) {
  ChangingCluster cluster({.founders = 5, .leader = 3});
  for (NodeId id : {1, 3, 5}) cluster.cut_link(4, id);
  for (NodeId id : {1, 2, 4}) cluster.cut_link(5, id);
  assert_undisturbed(cluster, 3);
}

// Node 2 hears the leader, so it votes for nobody else. Pre-votes alone would
// keep a leader that can't commit.
TEST(E_17_leader_that_hears_one_other_makes_room) {
  ChangingCluster cluster({.founders = 5, .leader = 4});
  cluster.crash(5);
  for (NodeId id : {1, 3}) cluster.cut_link(4, id);

  cluster.pass(5 * kElectionTicksMax);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  const NodeId leader = *cluster.leaders().begin();
  CPPUNIT_ASSERT(leader != 4);
  assert_undisturbed(cluster, leader);
}

// Without a majority, the leader steps down with its next heartbeat.
TEST(E_17_leader_rejects_candidates_while_a_majority_answers_6) {
  ChangingCluster cluster({.founders = 3});
  RaftNode& leader = cluster.node(1);
  leader.tick();  // so that no heartbeat is due when it has lost them
  hear_from_followers(leader);
  CPPUNIT_ASSERT(!ask(cluster, 1, request_of(3, 9)).vote_granted);

  BOUNDED_WHILE (leader.has_active_quorum()) leader.tick();
  cluster.process(1);
  cluster.drop_all();

  ASSERT_EQUAL(Role::kLeader, leader.role());
  CPPUNIT_ASSERT(ask(cluster, 1, request_of(3, 9)).vote_granted);
}

// Node 2 refuses for its later term, node 3 for its better log.
TEST(E_18_better_log_wins_over_a_later_term) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(2);
  cluster.write(1, {"a"});
  for (int times = 0; times < 5; ++times) cluster.skip_pre_vote(2);
  cluster.crash(1);
  cluster.heal(2);
  CPPUNIT_ASSERT(cluster.term(2) > cluster.term(3));

  cluster.pass(5 * kElectionTicksMax);

  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{3});
}

TEST(E_19_node_that_is_behind_gets_no_pre_vote) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(3);
  cluster.write(1, {"a"});
  cluster.crash(1);
  cluster.heal(3);
  const Term term = cluster.term(3);

  cluster.restart(2);  // so it hears no leader, and may vote
  for (int times = 0; times < 5; ++times) {
    cluster.tick(3, kElectionTicksMax);
    cluster.settle();
  }

  CPPUNIT_ASSERT_EQUAL(term, cluster.term(3));
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(2));
}

TEST(E_20_pre_vote_changes_nothing) {
  ChangingCluster cluster({.founders = 3, .leader = kNoNode});
  const HardState before = cluster.stored(2);
  RequestVote pre_vote = request_of(1, 5);
  pre_vote.pre_vote = true;

  const bool is_granted = ask(cluster, 2, pre_vote).vote_granted;
  pre_vote.last_log_term = 0;
  pre_vote.term = 0;
  const bool is_refused = !ask(cluster, 2, pre_vote).vote_granted;

  CPPUNIT_ASSERT(is_granted);
  CPPUNIT_ASSERT(is_refused);
  CPPUNIT_ASSERT(cluster.stored(2) == before);
  CPPUNIT_ASSERT(ask(cluster, 2, request_of(3, 5)).vote_granted);
}

// It answers the leader of the older term, which steps down (§5.1).
TEST(E_21_node_of_a_later_term_comes_back) {
  ChangingCluster cluster({.founders = 3});
  cluster.cut(3);
  for (int times = 0; times < 5; ++times) cluster.skip_pre_vote(3);
  const Term term = cluster.term(3);

  cluster.heal(3);
  cluster.pass(5 * kElectionTicksMax);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, cluster.leaders().size());
  const NodeId leader = *cluster.leaders().begin();
  CPPUNIT_ASSERT(cluster.term(leader) > term);
  CPPUNIT_ASSERT_EQUAL(leader, cluster.node(3).leader());
}

TEST(E_22_node_that_hears_its_leader_ignores_candidates_6) {
  ChangingCluster cluster({.founders = 3});
  const HardState before = cluster.stored(2);
  RequestVote request = request_of(3, 9);

  const RequestVoteResult refusal = ask(cluster, 2, request);

  ASSERT_EQUAL(RequestVoteResult{.term = before.current_term}, refusal);
  ASSERT_EQUAL(before, cluster.stored(2));
  request.pre_vote = true;
  CPPUNIT_ASSERT(!ask(cluster, 2, request).vote_granted);
}

// Node 1 leads, and node 2 hears it.
TEST(E_22_nobody_ignores_an_election_that_the_leader_wants) {
  ChangingCluster cluster({.founders = 3});
  RequestVote request = request_of(3, 9);
  request.leadership_transfer = true;
  CPPUNIT_ASSERT(ask(cluster, 2, request).vote_granted);
  CPPUNIT_ASSERT(ask(cluster, 1, request).vote_granted);
}

TEST(E_23_node_that_hears_no_leader_votes) {
  ChangingCluster cluster({.founders = 3});
  // Each heartbeat lets node 2 draw a new timeout. It must be longer than the
  // shortest, or node 2 would become a candidate itself.
  BOUNDED_WHILE (cluster.node(2).idle_ticks() < kElectionTicksMin) {
    cluster.settle_heartbeats(1, 1);
  }
  cluster.crash(1);
  cluster.tick(2, kElectionTicksMin - 1);
  CPPUNIT_ASSERT_MESSAGE("Node 2 votes one tick before the shortest timeout.",
                         !ask(cluster, 2, request_of(3, 9)).vote_granted);
  cluster.tick(2);
  CPPUNIT_ASSERT_MESSAGE(
      "Node 2 refuses, although exactly the shortest timeout has passed.",
      ask(cluster, 2, request_of(3, 9)).vote_granted);
}

TEST(E_23_restarted_node_votes_at_once) {
  ChangingCluster cluster({.founders = 3});
  cluster.restart(2);
  CPPUNIT_ASSERT(ask(cluster, 2, request_of(3, 9)).vote_granted);
}

// C_new is in the leader's log only. So node 4 has as good a log as the
// others, and pre-votes would not stop it (diss. §4.2.3).
TEST(M_07_removed_server_with_a_good_log_does_not_depose_the_leader_6) {
  ChangingCluster cluster({.founders = 4});
  cluster.change(1, {1, 2, 3});
  BOUNDED_WHILE (cluster.members(1) != "1 2 3") cluster.deliver_next();
  cluster.drop_all();
  const Term term = cluster.term(1);
  const EntryId last{.index = cluster.node(4).log().last_index(),
                     .term = cluster.node(4).log().last_term()};

  for (NodeId id : {1, 2, 3}) {
    const RequestVote request{.term = term + 1,
                              .candidate_id = 4,
                              .last_log_index = last.index,
                              .last_log_term = last.term};
    CPPUNIT_ASSERT(!ask(cluster, id, request).vote_granted);
  }

  CPPUNIT_ASSERT(cluster.node(2).log().matches(last.index, last.term));
  ASSERT_EQUAL(Role::kLeader, cluster.role(1));
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(2));
}

}  // namespace raft::disturbance_scenarios_test
