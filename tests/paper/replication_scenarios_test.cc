// Ways in which replication goes wrong elsewhere, as scripts for a leader and
// its followers: messages are late, lost, or change places.
#include "tests/paper/bounded_while.h"
#include "tests/paper/hand_driven.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::replication_scenarios_test {

// All that is on its way from one node to another.
std::vector<Envelope> take_all(HandDriven& cluster, NodeId from, NodeId to) {
  std::vector<Envelope> messages;
  while (cluster.has(from, to)) messages.push_back(cluster.take(from, to));
  return messages;
}

TEST(L_09_match_index_does_not_fall_when_results_change_places) {
  HandDriven cluster({.logs = {{1, 1, 1}, {}, {}}});
  Envelope first;
  BOUNDED_WHILE (cluster.leader().match_index(2) < 3) {
    cluster.deliver(cluster.take(1, 2));
    first = cluster.take(2, 1);
    cluster.deliver(first);
  }
  cluster.propose("x");
  cluster.propose("y");
  cluster.call(1, 2);
  cluster.deliver(cluster.take(1, 2));
  const Envelope second = cluster.take(2, 1);
  CPPUNIT_ASSERT_EQUAL(Index{3}, result_in(first).match_index);
  CPPUNIT_ASSERT_EQUAL(Index{5}, result_in(second).match_index);

  cluster.drop_all();
  cluster.deliver(second);
  cluster.deliver(first);
  cluster.tick_to_heartbeat();

  CPPUNIT_ASSERT_EQUAL(Index{5}, cluster.leader().match_index(2));
  CPPUNIT_ASSERT_EQUAL(Index{6}, cluster.leader().next_index(2));
  CPPUNIT_ASSERT_EQUAL(Index{5}, cluster.leader().commit_index());
  CPPUNIT_ASSERT_EQUAL(Index{5}, request_in(cluster.take(1, 2)).prev_log_index);
}

// The leader has inherited entries 1 to 4, so node 2 rejects its first request.
TEST(L_11_a_late_refusal_changes_nothing) {
  HandDriven cluster({.term = 2, .logs = {{1, 1, 1, 1, 2}, {1, 1}, {}}});
  cluster.deliver(cluster.take(1, 2));
  const Envelope refusal = cluster.take(2, 1);
  CPPUNIT_ASSERT(!result_in(refusal).success);
  cluster.deliver(refusal);
  BOUNDED_WHILE (cluster.leader().match_index(2) < 5) cluster.call(1, 2);
  cluster.drop_all();
  const Index commit_index = cluster.leader().commit_index();

  cluster.deliver(refusal);
  cluster.tick_to_heartbeat();

  CPPUNIT_ASSERT_EQUAL(Index{5}, cluster.leader().match_index(2));
  CPPUNIT_ASSERT_EQUAL(Index{6}, cluster.leader().next_index(2));
  CPPUNIT_ASSERT_EQUAL(Index{5}, commit_index);
  CPPUNIT_ASSERT_EQUAL(Index{5}, cluster.leader().commit_index());
  CPPUNIT_ASSERT_EQUAL(Index{5}, request_in(cluster.take(1, 2)).prev_log_index);
}

TEST(L_12_next_index_stays_at_1_however_often_it_is_refused) {
  constexpr Index kEntries = 3;
  HandDriven cluster({.logs = {{1, 1, 1}, {}, {}}});
  cluster.drop_all();
  for (Index refusals = 1; refusals <= 20; ++refusals) {
    cluster.deliver({.from = 2,
                     .to = 1,
                     .message = AppendEntriesResult{
                         .term = 1, .success = false, .match_index = 0}});
    cluster.tick_to_heartbeat();
    const AppendEntries args = request_in(cluster.take(1, 2));
    cluster.drop_all();
    CPPUNIT_ASSERT(args.prev_log_index == 0 || refusals < kEntries);
  }
}

TEST(L_18_a_lagging_commit_index_catches_up_without_a_write) {
  HandDriven cluster({});
  cluster.settle_heartbeats(1);
  const Index index = cluster.propose("x");
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(index, cluster.node(3).log().last_index());
  CPPUNIT_ASSERT_EQUAL(index - 1, cluster.node(3).commit_index());

  cluster.settle_heartbeats(1);

  CPPUNIT_ASSERT_EQUAL(index, cluster.node(3).commit_index());
  CPPUNIT_ASSERT_EQUAL(index, cluster.applied(3).size());
}

// Of the messages that it does not answer, the first holds the entries; the
// others ask how far it has come, and none is larger than a heartbeat.
TEST(L_27_a_dead_follower_costs_one_empty_probe_a_heartbeat) {
  HandDriven cluster({});
  cluster.cut(3);
  cluster.propose("x");
  cluster.settle();
  const std::size_t messages = cluster.sent(1, 3);
  const std::size_t bytes = cluster.command_bytes_sent();
  for (int heartbeat = 0; heartbeat < 100; ++heartbeat) {
    cluster.propose("y");
    cluster.settle_heartbeats(1);
  }

  CPPUNIT_ASSERT_EQUAL(messages + 100, cluster.sent(1, 3));
  // All of them went to node 2, each once.
  CPPUNIT_ASSERT_EQUAL(bytes + 100, cluster.command_bytes_sent());
  cluster.heal(3);
  cluster.settle_heartbeats(2);
  ASSERT_EQUAL(cluster.disk(1), cluster.disk(3));
}

// Results take longer than a heartbeat, and there is always something new.
// The heartbeat's result is not that of the entries beside it.
TEST(L_27_a_heartbeat_beside_a_message_starts_no_second_stream) {
  constexpr int kTrips = 20;
  HandDriven cluster({});
  cluster.settle_heartbeats(1);
  cluster.propose("x");
  const std::size_t before = cluster.sent(1, 2);
  for (int trip = 0; trip < kTrips; ++trip) {
    cluster.tick_to_heartbeat();
    const std::vector<Envelope> calls = take_all(cluster, 1, 2);
    for (const Envelope& call : calls) cluster.deliver(call);
    cluster.propose("x");
    const std::vector<Envelope> results = take_all(cluster, 2, 1);
    for (const Envelope& result : results) cluster.deliver(result);
  }
  // Each trip, one message with entries and one heartbeat.
  CPPUNIT_ASSERT_EQUAL(std::size_t{2 * kTrips}, cluster.sent(1, 2) - before);
}

// One entry a message. The first that is sent is there already, the second
// conflicts: a success that stores nothing is progress all the same.
TEST(L_29_each_success_moves_a_follower_forward) {
  HandDriven cluster({.term = 4,
                      .logs = {{2, 2, 2, 2, 4}, {2, 2, 2, 3}},
                      .message_bytes_max = 1});
  Index match_index = 0;
  for (int message = 0; cluster.has(1, 2); ++message) {
    CPPUNIT_ASSERT(message < 10);
    const Envelope request = cluster.take(1, 2);
    CPPUNIT_ASSERT(request_in(request).entries.size() <= 1);
    cluster.deliver(request);
    const Envelope result = cluster.take(2, 1);
    if (result_in(result).success) {
      CPPUNIT_ASSERT(result_in(result).match_index > match_index);
      match_index = result_in(result).match_index;
    }
    cluster.deliver(result);
  }
  CPPUNIT_ASSERT_EQUAL(std::string("2 2 2 2 4"), cluster.terms(2));
  CPPUNIT_ASSERT_EQUAL(Index{5}, cluster.leader().commit_index());
}

}  // namespace raft::replication_scenarios_test
