// Several leaders, restarts, and terms out of the ordinary, as scripts for a
// cluster. The rest is in election_scenarios_test.cc.
#include "tests/paper/bounded_while.h"
#include "tests/paper/elections.h"
#include "tests/support/death.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::election_terms_test {

// Node 1 answers `call` of node 2, of its own term, and changes nothing.
void check_refused(Elections& cluster, const Message& call) {
  const Term term = cluster.term(1);
  const HardState stored = cluster.stored(1);
  const std::size_t before = cluster.sent(1, 2);
  cluster.deliver({.from = 2, .to = 1, .message = call});
  CPPUNIT_ASSERT_EQUAL(before + 1, cluster.sent(1, 2));
  const Message result = cluster.take(1, 2).message;
  if (const auto* vote = std::get_if<RequestVoteResult>(&result)) {
    CPPUNIT_ASSERT(*vote == RequestVoteResult{.term = term});
  } else if (const auto* read = std::get_if<ReadIndexResult>(&result)) {
    CPPUNIT_ASSERT(!read->success && read->term == term);
  } else {
    const auto& append = std::get<AppendEntriesResult>(result);
    CPPUNIT_ASSERT(!append.success && append.term == term);
  }
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(1));
  CPPUNIT_ASSERT(cluster.stored(1) == stored);
  CPPUNIT_ASSERT_EQUAL(kNoNode, cluster.node(1).leader());
}

// Node 1 leads, and `id` hears of another leader of that term.
void check_ended_by_second_leader(NodeId id) {
  const std::string words = death_message([id] {
    Elections cluster({.term = 1});
    cluster.elect_and_settle(1, {2});
    cluster.deliver({.from = 3,
                     .to = id,
                     .message = AppendEntries{.term = 2, .leader_id = 3}});
  });
  CPPUNIT_ASSERT(!words.empty());
#if RAFT_HAS_SNAPSHOTS  // A learner's follow() may use other words.
  CPPUNIT_ASSERT(words.contains("node 3 leads term 2, but node 1 does"));
#endif
}

// Nothing is put together before the Output is taken, so what role and term
// are then is what is sent.
TEST(E_26_what_a_leader_sends_is_of_the_term_that_it_led) {
  Elections cluster = led();
  RaftNode& node = cluster.node(1);
  node.propose("x");
  for (int i = 0; i < kHeartbeatTicks; ++i) node.tick();
  node.receive(vote_request(3, 1, 3, 0));
  BOUNDED_WHILE (node.role() == Role::kFollower) node.tick();

  cluster.process(1);

  CPPUNIT_ASSERT_EQUAL(Term{4}, cluster.term(1));
  for (NodeId peer : {2u, 3u}) {
    BOUNDED_WHILE (cluster.has(1, peer)) {
      const Envelope sent = cluster.take(1, peer);
      CPPUNIT_ASSERT(!std::holds_alternative<AppendEntries>(sent.message));
    }
  }
}

// After its own vote is durable; what it then writes counts when that is
// (L-25).
TEST(E_30_one_node_elects_itself_and_commits) {
  Elections cluster({.term = 1, .logs = {{1}}});
  cluster.hold_disk(1);
  cluster.campaign(1);
  ASSERT_EQUAL(Role::kCandidate, cluster.role(1));
  cluster.release_disk(1);
  ASSERT_EQUAL(Role::kLeader, cluster.role(1));
  CPPUNIT_ASSERT_EQUAL(std::string("1 2"), terms_in(cluster.applied(1)));

  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  CPPUNIT_ASSERT_EQUAL(Index{2}, cluster.node(1).commit_index());
  cluster.release_disk(1);
  cluster.tick(1, 1000);

  CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(1)));
  CPPUNIT_ASSERT_EQUAL(Term{2}, cluster.term(1));
  CPPUNIT_ASSERT(cluster.node(1).has_active_quorum());
}

// Even a refused call gets a result: results find their calls by their order.
TEST(E_31_an_absurd_term_is_refused) {
  for (const Term term : {Term{1} << 63, UINT64_MAX, (Term{1} << 32) + 2}) {
    Elections cluster({.term = 1});
    cluster.deliver(
        {.from = 2, .to = 1, .message = AppendEntriesResult{.term = term}});
    CPPUNIT_ASSERT(cluster.outputs(1).empty());
    for (const Message& message :
         {Message(AppendEntries{.term = term, .leader_id = 2}),
          Message(RequestVote{.term = term, .candidate_id = 2}),
          Message(ReadIndex{.term = term, .request_id = 7})}) {
      check_refused(cluster, message);
    }
  }
}

TEST(K_21_who_speaks_for_another_node_is_refused) {
  Elections cluster({.term = 1});
  check_refused(cluster, AppendEntries{.term = 2, .leader_id = 3});
  check_refused(cluster, AppendEntries{.term = 2, .leader_id = 1});
  check_refused(cluster, RequestVote{.term = 2, .candidate_id = 3});
}

TEST(E_31_a_large_term_is_adopted_and_never_wraps) {
  Elections cluster({.term = 1});
  const Term term = (Term{1} << 32) + 1;
  cluster.deliver(vote_request(2, 1, term));
  CPPUNIT_ASSERT(cluster.stored(1) == (HardState{term, 2}));

  Elections late({.term = UINT64_MAX - 5});
  late.deliver(vote_request(2, 1, UINT64_MAX - 1));
  CPPUNIT_ASSERT_EQUAL(UINT64_MAX - 1, late.term(1));
  late.deliver(vote_request(2, 1, 3));
  CPPUNIT_ASSERT_EQUAL(UINT64_MAX - 1, late.term(1));
}

// Of the ticks that it missed, the shell makes up for those that only count,
// and gives one more: one heartbeat, no hundred.
TEST(E_33_a_paused_leader_steps_down_once) {
  Elections cluster = led();
  cluster.cut(1);
  cluster.elect_and_settle(2, {3});
  cluster.heal(1);
  const std::size_t before = cluster.sent(1, 2);

  cluster.tick(1, cluster.node(1).idle_ticks() + 1);
  CPPUNIT_ASSERT_EQUAL(before + 1, cluster.sent(1, 2));
  for (ReadId read : {7u, 8u, 9u}) cluster.read(1, read);
  for (const char* command : {"x", "y", "z"}) cluster.propose_at(1, command);
  cluster.settle_heartbeats(2, 2);

  CPPUNIT_ASSERT_EQUAL(Term{3}, cluster.term(1));
  CPPUNIT_ASSERT_EQUAL(NodeId{2}, cluster.node(1).leader());
  CPPUNIT_ASSERT_EQUAL(std::string("7 failed, 8 failed, 9 failed"),
                       cluster.reads(1));
  CPPUNIT_ASSERT_EQUAL(std::string(), commands_in(cluster.applied(1)));
}

// Election Safety (Fig. 3): never a step-down that hides it.
TEST(L_17_a_second_leader_of_a_term_ends_a_leader) {
  check_ended_by_second_leader(1);
}

TEST(L_17_a_second_leader_of_a_term_ends_a_follower) {
  check_ended_by_second_leader(2);
}

TEST(every_node_can_lead_in_turn_5_2) {
  Elections cluster({.term = 0});
  for (Term term = 1; term <= 9; ++term) {
    const NodeId id = 1 + term % 3;
    cluster.elect_and_settle(id, {1 + (term + 1) % 3, 1 + (term + 2) % 3});
    CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{id});
    CPPUNIT_ASSERT_EQUAL(term, cluster.term(id));
  }
}

TEST(the_candidate_with_the_better_log_wins_5_4_1) {
  Elections cluster({.term = 2, .logs = {{1}, {1, 2}, {1, 2}}});
  cluster.campaign(1);
  cluster.settle();
  CPPUNIT_ASSERT(cluster.leaders().empty());

  cluster.campaign(2);
  cluster.settle_heartbeats(1, 2);

  CPPUNIT_ASSERT(cluster.leaders() == std::set<NodeId>{2});
  CPPUNIT_ASSERT_EQUAL(std::string("1 2 4"), cluster.terms(1));
}

}  // namespace raft::election_terms_test
