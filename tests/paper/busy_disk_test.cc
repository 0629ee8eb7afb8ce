// A slow disk is no dead node. While a follower stores entries, it answers a
// heartbeat at once if its term, its vote and the entry that the heartbeat
// names are durable (Fig. 2). leader_write_test.cc tests the results of
// requests with entries.
#include "tests/paper/elections.h"
#include "tests/support/test.h"

namespace raft::busy_disk_test {

// Node 1 leads three nodes, and the followers store "x".
class TwoBusyFollowers : public Elections {
 public:
  TwoBusyFollowers() : Elections({.term = 1}) {
    elect_and_settle(1, {2, 3});
    for (NodeId follower : {2u, 3u}) hold_disk(follower);
    propose_at(1, "x");
    settle();
  }

  void release_all() {
    for (NodeId follower : {2u, 3u}) release_disk(follower);
    settle();
  }
};

// The leader's program is older, and does not know is_storing.
class OlderLeader : public TwoBusyFollowers {
 protected:
  void send(Envelope envelope) override {
    auto* result = std::get_if<AppendEntriesResult>(&envelope.message);
    if (result != nullptr) result->is_storing = false;
    Elections::send(std::move(envelope));
  }
};

TEST(follower_answers_heartbeat_while_it_stores_entries_5_2) {
  TwoBusyFollowers cluster;
  CPPUNIT_ASSERT(!cluster.has(2, 1));
  cluster.tick(1, kHeartbeatTicks);

  cluster.deliver(cluster.take(1, 2));

  const AppendEntriesResult result = result_in(cluster.take(2, 1));
  CPPUNIT_ASSERT(result.is_storing);
  CPPUNIT_ASSERT(result.success);
  CPPUNIT_ASSERT_EQUAL(Index{1}, result.match_index);
  cluster.release_disk(2);
  const AppendEntriesResult stored = result_in(cluster.take(2, 1));
  CPPUNIT_ASSERT(!stored.is_storing);
  CPPUNIT_ASSERT_EQUAL(Index{2}, stored.match_index);
}

// A new leader's heartbeat names entry 2, which node 2 lacks. The heartbeat is
// delayed until node 2 has received that entry, but not yet stored it.
TEST(result_of_heartbeat_claims_no_entry_that_is_being_stored_fig_2) {
  Elections cluster({.term = 1, .logs = {{1, 1}, {1}, {1}}});
  cluster.elect(1, {3});
  cluster.tick(1, kHeartbeatTicks);
  cluster.call(1, 2);
  const Envelope late = cluster.take(1, 2);
  CPPUNIT_ASSERT_EQUAL(Index{2}, request_in(late).prev_log_index);
  cluster.hold_disk(2);
  cluster.deliver(cluster.take(1, 2));
  CPPUNIT_ASSERT_EQUAL(Index{3}, cluster.node(2).log().last_index());

  cluster.deliver(late);

  CPPUNIT_ASSERT(!cluster.has(2, 1));
  cluster.release_disk(2);
  CPPUNIT_ASSERT_EQUAL(Index{3}, result_in(cluster.take(2, 1)).match_index);
  CPPUNIT_ASSERT_EQUAL(Index{2}, result_in(cluster.take(2, 1)).match_index);
}

TEST(result_of_heartbeat_waits_for_its_term_fig_2) {
  RaftNode node = node_of({.id = 2, .term = 4});
  const Envelope heartbeat = {
      .from = 1, .to = 2, .message = AppendEntries{.term = 5, .leader_id = 1}};
  node.receive(heartbeat);
  CPPUNIT_ASSERT(node.take_output().messages.empty());

  node.receive(heartbeat);
  CPPUNIT_ASSERT(node.take_output().empty());

  node.written();
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, node.take_output().messages.size());
}

// A node answers no heartbeat while it stores its vote, even if its term is
// already durable.
TEST(result_of_heartbeat_waits_for_a_vote_fig_2) {
  RaftNode node = node_of({.id = 2, .term = 4});
  node.receive(vote_request(1, 2, 4));
  CPPUNIT_ASSERT(node.take_output().write);

  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{.term = 4, .leader_id = 1}});
  CPPUNIT_ASSERT(node.take_output().empty());

  node.written();
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, node.take_output().messages.size());
}

TEST(request_for_a_read_index_waits_for_its_term_fig_2) {
  RaftNode node = node_of({.id = 2, .term = 4});
  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{.term = 5, .leader_id = 1}});
  node.read(7);

  const Output output = node.take_output();

  CPPUNIT_ASSERT(output.messages.empty());
  const Message& last = output.write.value().messages.back().message;
  CPPUNIT_ASSERT_EQUAL(Term{5}, std::get<ReadIndex>(last).term);
}

// A disk write can pause the follower's election timer, so the server must
// deliver each tick, and can't skip ahead to the timeout.
TEST(follower_has_no_idle_ticks_while_it_stores_entries) {
  TwoBusyFollowers cluster;
  CPPUNIT_ASSERT_EQUAL(0, cluster.node(2).idle_ticks());

  cluster.release_all();

  CPPUNIT_ASSERT(cluster.node(2).idle_ticks() > 0);
}

TEST(leader_leads_on_while_its_followers_store_entries_5_2) {
  TwoBusyFollowers cluster;
  const Term term = cluster.term(1);

  cluster.pass(5 * kElectionTicksMax);

  CPPUNIT_ASSERT(cluster.role(1) == Role::kLeader);
  CPPUNIT_ASSERT(cluster.node(1).has_active_quorum());
  CPPUNIT_ASSERT_EQUAL(std::string(), commands_in(cluster.applied(1)));
  cluster.release_all();
  cluster.pass(kHeartbeatTicks);
  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(id)));
    CPPUNIT_ASSERT_EQUAL(term, cluster.term(id));
  }
}

// The followers have already received the entries, so sending them again would
// only add load.
TEST(leader_does_not_repeat_entries_that_are_being_stored_5_3) {
  TwoBusyFollowers cluster;
  const std::size_t bytes = cluster.command_bytes_sent();
  cluster.pass(5 * kHeartbeatTicks);
  CPPUNIT_ASSERT_EQUAL(bytes, cluster.command_bytes_sent());
}

TEST(leader_answers_reads_while_its_followers_store_entries_8) {
  TwoBusyFollowers cluster;
  cluster.read(1, 7);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));

  // The leader also serves a read that arrives together with a write.
  cluster.node(1).propose("y");
  cluster.read(1, 8);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok, 8 ok"), cluster.reads(1));
}

TEST(follower_answers_reads_while_it_stores_entries_8) {
  TwoBusyFollowers cluster;
  cluster.read(2, 7);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// The followers respond before read 8 arrives, and may have voted for another
// leader in between.
TEST(result_for_an_earlier_round_confirms_no_later_read_8) {
  TwoBusyFollowers cluster;
  cluster.read(1, 7);
  for (NodeId peer : {2u, 3u}) cluster.deliver(cluster.take(1, peer));
  cluster.read(1, 8);

  for (NodeId peer : {2u, 3u}) cluster.deliver(cluster.take(peer, 1));
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));

  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok, 8 ok"), cluster.reads(1));
}

TEST(leader_with_an_older_program_counts_only_what_is_durable) {
  OlderLeader cluster;
  cluster.pass(5 * kHeartbeatTicks);
  for (NodeId peer : {2u, 3u}) {
    CPPUNIT_ASSERT_EQUAL(Index{1}, cluster.node(1).match_index(peer));
    CPPUNIT_ASSERT_EQUAL(Index{2}, cluster.node(1).next_index(peer));
  }

  cluster.release_all();
  cluster.pass(kHeartbeatTicks);

  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT_EQUAL(std::string("x"), commands_in(cluster.applied(id)));
  }
}

}  // namespace raft::busy_disk_test
