// Linearizable reads on any node (§8, diss. §6.4): which ones are answered, and
// when.
#include "tests/paper/bounded_while.h"
#include "tests/paper/elections.h"
#include "tests/support/test.h"

namespace raft::read_scenarios_test {

std::size_t count_ok(const Elections& cluster, NodeId id) {
  std::size_t count = 0;
  for (const Output& output : cluster.outputs(id)) {
    for (const ReadResult& result : output.reads) count += result.ok;
  }
  return count;
}

// In its last Outputs, the node handed out a read, and `index` not after it.
void assert_read_behind(const Elections& cluster, NodeId id, Index index) {
  Index applied = 0;
  bool is_read = false;
  for (const Output& output : cluster.outputs(id)) {
    if (!output.committed.empty()) applied = output.committed.back().index;
    if (output.reads.empty()) continue;
    is_read = applied >= index;
  }
  CPPUNIT_ASSERT_MESSAGE("The read does not follow the entry at its index.",
                         is_read);
}

TEST(a_leader_answers_after_a_round_of_a_majority_8) {
  for (NodeId nodes = 2; nodes <= 5; ++nodes) {
    Elections cluster = led(nodes);
    cluster.read(1, 7);
    for (NodeId peer = 2; peer <= nodes; ++peer) {
      cluster.call(1, peer);
      CPPUNIT_ASSERT_EQUAL_MESSAGE("With the leader, " + std::to_string(peer) +
                                       " of " + std::to_string(nodes) +
                                       " nodes have seen the round of read 7.",
                                   std::string(2 * peer > nodes ? "7 ok" : ""),
                                   cluster.reads(1));
    }
  }
}

// All five nodes have returned the round of read 6. Then nodes 3 to 5 elect a
// leader, and commit x=2. Only node 2 returns the round of read 7.
TEST(a_later_round_needs_a_majority_of_its_own_8) {
  for (const int silent_ticks : {0, 2 * kElectionTicksMax}) {
    Elections cluster = led(5);
    cluster.read(1, 6);
    cluster.settle();
    for (NodeId id : {1u, 2u}) cluster.cut(id);
    cluster.elect_and_settle(3, {4, 5});
    cluster.propose_at(3, "x=2");
    cluster.settle();
    cluster.tick_leader(1, silent_ticks);
    for (NodeId id : {1u, 2u}) cluster.heal(id);

    cluster.read(1, 7);
    if (cluster.has(1, 2)) cluster.call(1, 2);

    CPPUNIT_ASSERT_EQUAL(std::string("6 ok"), cluster.reads(1));
  }
}

// Node 3 returns the round of read 6, and dies.
TEST(a_follower_that_has_died_holds_up_no_read_8) {
  Elections cluster({.term = 1});
  cluster.elect_and_settle(2, {1, 3});
  cluster.read(2, 6);
  cluster.settle();
  cluster.crash(3);

  cluster.read(2, 7);
  cluster.settle();

  CPPUNIT_ASSERT_EQUAL(std::string("6 ok, 7 ok"), cluster.reads(2));
}

// Nine entries are committed when the read comes. They are large, so the leader
// applies them in parts.
TEST(a_leader_answers_when_it_has_applied_what_was_committed_8) {
  RaftNode leader = started_leader_in({.term = kTerm});
  for (int i = 0; i < 8; ++i) leader.propose(std::string(40 * 1024, 'x'));
  next_output(leader);
  AppendEntriesResult result{.term = kTerm, .success = true, .match_index = 9};
  leader.receive({.from = 2, .to = kLeader, .message = result});
  next_output(leader);
  leader.read(7);
  next_output(leader);
  result.read_round = 1;
  leader.receive({.from = 2, .to = kLeader, .message = result});
  BOUNDED_WHILE (next_output(leader).reads.empty()) {
    CPPUNIT_ASSERT_MESSAGE("All is applied, but the read is not served.",
                           leader.last_applied() < 9);
  }
  CPPUNIT_ASSERT_EQUAL(Index{9}, leader.last_applied());
}

// Here they are 1, 4 and 7.
TEST(a_round_counts_the_members_whatever_their_ids_8) {
  RaftNode leader = started_leader_in({.term = kTerm, .step = 3});
  const auto reads_after = [&](std::uint64_t round) {
    const Index last = leader.log().last_index();
    const AppendEntriesResult result{.term = kTerm,
                                     .success = true,
                                     .match_index = last,
                                     .read_round = round};
    leader.receive({.from = 7, .to = kLeader, .message = result});
    return next_output(leader).reads.size();
  };
  reads_after(0);  // it has committed
  leader.read(7);
  next_output(leader);
  CPPUNIT_ASSERT_EQUAL_MESSAGE("Node 7's response must release one read.",
                               std::size_t{1},
                               reads_after(1));
}

TEST(a_follower_answers_when_it_has_applied_what_the_leader_says) {
  Elections cluster = led(5);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  CPPUNIT_ASSERT(!cluster.has(2, 1));
  for (NodeId peer : {3u, 4u}) cluster.call(1, peer);
  const Envelope answer = cluster.take(1, 2);
  CPPUNIT_ASSERT(std::holds_alternative<AppendEntries>(answer.message));
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// It need not wait for the leader's next message, which may take a heartbeat.
TEST(a_follower_learns_with_the_read_index_what_is_committed) {
  Elections cluster = led();
  cluster.propose_at(1, "x=2");
  cluster.call(1, 2);
  CPPUNIT_ASSERT_EQUAL(Index{1}, cluster.node(2).commit_index());
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.deliver(cluster.take(1, 2));
  CPPUNIT_ASSERT_EQUAL(Index{2}, cluster.node(2).commit_index());
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// Its request says that it follows this leader: they are two of three.
TEST(a_request_in_a_cluster_of_three_needs_no_round) {
  Elections cluster = led();
  const std::size_t before = cluster.sent(1, 3);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.deliver(cluster.take(1, 2));
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
  CPPUNIT_ASSERT_EQUAL(before, cluster.sent(1, 3));
}

TEST(one_round_serves_all_reads_that_have_queued_up) {
  Elections cluster = led();
  for (ReadId id = 1; id <= 100; ++id) cluster.node(1).read(id);
  const std::size_t before = cluster.sent(1, 2);
  cluster.process(1);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(before + 1, cluster.sent(1, 2));
  CPPUNIT_ASSERT_EQUAL(std::size_t{100}, count_ok(cluster, 1));
}

// 100 share the first, and 100 that come while it is out share the second.
TEST(one_request_serves_all_reads_that_have_queued_up) {
  Elections cluster = led(5);
  for (ReadId id = 1; id <= 100; ++id) cluster.node(2).read(id);
  const std::size_t before = cluster.sent(2, 1);
  cluster.process(2);
  for (ReadId id = 101; id <= 200; ++id) cluster.read(2, id);
  CPPUNIT_ASSERT_EQUAL(before + 1, cluster.sent(2, 1));
  cluster.settle();
  // Two requests, and results of one round each.
  CPPUNIT_ASSERT_EQUAL(before + 4, cluster.sent(2, 1));
  CPPUNIT_ASSERT_EQUAL(std::size_t{200}, count_ok(cluster, 2));
}

TEST(a_read_costs_no_write_6_4) {
  Elections cluster = led();
  const auto before = cluster.disk(1);
  for (NodeId id = 1; id <= 3; ++id) {
    const std::size_t start = cluster.outputs(id).size();
    cluster.read(id, 7);
    cluster.settle();
    for (std::size_t i = start; i < cluster.outputs(id).size(); ++i) {
      CPPUNIT_ASSERT(!cluster.outputs(id)[i].write);
    }
  }
  CPPUNIT_ASSERT(before == cluster.disk(1));
}

TEST(one_node_answers_at_once) {
  Elections cluster({.term = 1, .logs = {{1}}});
  cluster.tick(1, kElectionTicksMax);
  cluster.read(1, 7);
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));
  cluster.read(1, 8);
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok, 8 ok"), cluster.reads(1));
}

TEST(K_01_a_deposed_leader_answers_nothing) {
  Elections cluster = led();
  cluster.cut(1);
  cluster.elect_and_settle(2, {3});
  cluster.propose_at(2, "x=2");
  cluster.settle_heartbeats(1, 2);

  cluster.read(1, 7);
  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(1));
  cluster.heal(1);
  cluster.settle_heartbeats(2, 1);

  CPPUNIT_ASSERT_EQUAL(std::string("7 failed"), cluster.reads(1));
}

TEST(K_01_a_follower_of_a_deposed_leader_answers_nothing) {
  Elections cluster = led(5);
  for (NodeId id : {3u, 4u, 5u}) cluster.lose(id);
  cluster.elect(3, {4, 5});
  cluster.drop_all();
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.call(1, 2);
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(2));
  cluster.settle_heartbeats(2, 3);
  CPPUNIT_ASSERT_EQUAL(NodeId{3}, cluster.node(1).leader());
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// The new leader has the entry, and does not know yet that it is committed. A
// follower has said that it leads, but its first entry is lost.
TEST(K_02_a_new_leader_waits_for_its_first_commit) {
  Elections cluster = led();
  cluster.propose_at(1, "x=2");
  cluster.call(1, 2);
  CPPUNIT_ASSERT_EQUAL(Index{2}, cluster.node(1).commit_index());
  CPPUNIT_ASSERT_EQUAL(Index{1}, cluster.node(2).commit_index());
  cluster.crash(1);
  cluster.elect(2, {3});
  cluster.drop_all();

  cluster.read(2, 7);
  cluster.tick(2, kHeartbeatTicks);
  cluster.call(2, 3);
  CPPUNIT_ASSERT_MESSAGE("The read is served before x=2 is applied.",
                         cluster.reads(2).empty());
  cluster.settle_heartbeats(2, 2);

  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
  CPPUNIT_ASSERT_EQUAL(std::string("x=2"), commands_in(cluster.applied(2)));
}

TEST(K_02_a_new_leader_gives_no_read_index_before_its_first_commit) {
  Elections cluster = led();
  const Index index = cluster.propose_at(1, "x=2");
  cluster.call(1, 2);
  cluster.crash(1);
  cluster.elect(2, {3});
  cluster.drop_all();
  cluster.tick(2, kHeartbeatTicks);
  cluster.call(2, 3);

  cluster.read(3, 7);
  cluster.deliver(cluster.take(3, 2));
  cluster.settle_heartbeats(2, 2);

  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(3));
  assert_read_behind(cluster, 3, index);
}

// Node 3 is still storing the new leader's no-op, so no majority has it.
TEST(K_02_a_follower_gets_only_a_committed_read_index) {
  Elections cluster = led();
  cluster.crash(1);
  cluster.elect(2, {3});
  cluster.hold_disk(3);
  cluster.settle();

  cluster.read(3, 7);
  cluster.settle_heartbeats(2, 2);

  CPPUNIT_ASSERT(cluster.node(3).commit_index() <=
                 cluster.node(2).commit_index());
}

// The acknowledgements of a heartbeat are under way when the read comes.
TEST(K_03_what_was_acknowledged_before_does_not_count) {
  Elections cluster = led();
  cluster.read(1, 6);
  for (NodeId peer : {2u, 3u}) cluster.deliver(cluster.take(1, peer));
  const Envelope early = cluster.take(2, 1);
  const Envelope same = cluster.take(3, 1);
  cluster.read(1, 7);

  cluster.deliver(early);
  cluster.deliver(early);
  cluster.deliver(same);
  CPPUNIT_ASSERT_EQUAL(std::string("6 ok"), cluster.reads(1));

  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("6 ok, 7 ok"), cluster.reads(1));
}

// Nobody has been told of it: whoever claims to have heard is broken.
TEST(K_03_what_acknowledges_a_round_to_come_does_not_count) {
  Elections cluster = led();
  for (NodeId peer : {2u, 3u}) {
    cluster.deliver(
        {.from = peer,
         .to = 1,
         .message = AppendEntriesResult{.term = cluster.node(1).current_term(),
                                        .success = true,
                                        .read_round = 1000}});
  }
  cluster.read(1, 7);
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(1));

  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));
}

// Node 1 led term 2 for long, and its rounds there had large numbers. Now it
// leads term 4, and one of the old messages arrives.
TEST(K_03_a_refusal_to_an_old_term_of_mine_confirms_nothing) {
  Elections cluster = led();
  for (ReadId id = 1; id <= 50; ++id) {
    cluster.read(1, id);
    cluster.settle();
  }
  cluster.read(1, 51);
  const Envelope old = cluster.take(1, 3);
  CPPUNIT_ASSERT(request_in(old).read_round > 50);
  cluster.drop_all();
  cluster.elect_and_settle(2, {1, 3});
  cluster.elect_and_settle(1, {2, 3});
  cluster.read(1, 100);
  cluster.drop_all();

  cluster.deliver(old);
  const Envelope refusal = cluster.take(3, 1);
  cluster.deliver(refusal);

  CPPUNIT_ASSERT_EQUAL(cluster.term(1), result_in(refusal).term);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, result_in(refusal).read_round);
  CPPUNIT_ASSERT(!cluster.reads(1).contains("100"));
}

// The same term, the same leader, but node 2 has restarted in between.
TEST(K_03_a_result_for_an_earlier_life_confirms_nothing) {
  Elections cluster = led(5);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.call(1, 3);
  cluster.call(1, 2);  // of the round
  const Envelope old = cluster.take(1, 2);
  CPPUNIT_ASSERT(answer_in(old).success);
  cluster.restart(2);
  cluster.settle_heartbeats(1, 1);
  cluster.read(2, 7);

  cluster.deliver(old);

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(2));
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// It names a request that was sent in this term: whoever sends it is
// broken.
TEST(K_03_an_answer_of_an_older_term_confirms_nothing) {
  Elections cluster = led();
  cluster.read(2, 7);
  const Envelope asked = cluster.take(2, 1);
  const auto& args = std::get<ReadIndex>(asked.message);

  cluster.deliver({.from = 1,
                   .to = 2,
                   .message = ReadIndexResult{.term = args.term - 1,
                                              .request_id = args.request_id,
                                              .success = true}});

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(2));
  cluster.deliver(asked);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// A refusal may come from a leader that has stepped down. The question stays.
TEST(K_03_a_refusal_confirms_nothing) {
  Elections cluster = led();
  cluster.read(2, 7);
  const Envelope asked = cluster.take(2, 1);
  ReadIndexResult refusal{.term = cluster.term(2)};
  refusal.request_id = std::get<ReadIndex>(asked.message).request_id;

  cluster.deliver({.from = 1, .to = 2, .message = refusal});

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(2));
  cluster.deliver(asked);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// A leader asks nobody: whoever answers it is broken.
TEST(K_03_an_answer_to_no_question_confirms_nothing) {
  Elections cluster = led();
  cluster.read(1, 7);
  cluster.deliver(
      {.from = 2,
       .to = 1,
       .message = ReadIndexResult{.term = cluster.term(1), .success = true}});
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(1));
}

TEST(K_04_a_follower_waits_until_it_has_applied_the_index) {
  Elections cluster = led();
  const Index index = cluster.propose_at(1, "x");
  cluster.take(1, 3);
  cluster.call(1, 2);
  cluster.read(3, 7);
  cluster.deliver(cluster.take(3, 1));
  cluster.tick_to_heartbeat(1);
  cluster.call(1, 2);
  Envelope answer = cluster.take(1, 3);
  while (!std::holds_alternative<ReadIndexResult>(answer.message)) {
    answer = cluster.take(1, 3);
  }
  cluster.deliver(answer);

  CPPUNIT_ASSERT_EQUAL(index, answer_in(answer).read_index);
  CPPUNIT_ASSERT(cluster.node(3).last_applied() < index);
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(3));
  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(3));
  assert_read_behind(cluster, 3, index);
}

}  // namespace raft::read_scenarios_test
