// Linearizable reads when messages are lost, leaders change, or nobody leads:
// no read hangs for ever, and none is answered that should not be.
#include "tests/paper/bounded_while.h"
#include "tests/paper/elections.h"
#include "tests/support/test.h"

namespace raft::read_failures_test {

TEST(a_lost_request_is_sent_again) {
  Elections cluster = led();
  cluster.read(2, 7);
  cluster.take(2, 1);
  cluster.tick(2, kHeartbeatTicks);
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// A later read needs a request of its own, which waits for the result of this
// one. So this one is repeated, and a shell must not sleep through that.
TEST(a_request_is_sent_again_after_its_read_has_failed) {
  Elections cluster = led();
  cluster.read(2, 7);
  for (int i = 0; i < kReadTicksMax; ++i) {
    cluster.tick_to_heartbeat(1);
    cluster.tick(2);
    cluster.lose(2, 1, SIZE_MAX);
    cluster.settle();
  }
  CPPUNIT_ASSERT_EQUAL(std::string("7 failed"), cluster.reads(2));
  CPPUNIT_ASSERT_EQUAL(0, cluster.node(2).idle_ticks());

  cluster.tick(2, kHeartbeatTicks);
  cluster.settle();

  CPPUNIT_ASSERT(cluster.node(2).idle_ticks() > 0);
}

// Or no read would come through a network that is slower than the attempts.
TEST(an_answer_that_takes_longer_than_an_attempt_serves) {
  Elections cluster = led(5);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  for (NodeId peer : {3u, 4u}) cluster.call(1, peer);
  cluster.tick(2, 2 * kHeartbeatTicks);
  cluster.lose(2, 1, SIZE_MAX);
  BOUNDED_WHILE (cluster.has(1, 2)) cluster.deliver(cluster.take(1, 2));
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(2));
}

// Not on a leader either, which asks nobody: 0 is no request.
TEST(an_answer_that_nobody_asked_for_confirms_nothing) {
  Elections cluster = led();
  cluster.read(1, 7);
  cluster.deliver(
      {.from = 2,
       .to = 1,
       .message = ReadIndexResult{
           .term = cluster.term(1), .request_id = 0, .success = true}});
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(1));
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));
}

// Without a pause, a refused request would circle as fast as the network can.
TEST(a_refused_request_waits_before_it_is_sent_again) {
  Elections cluster = led();
  cluster.read(2, 7);
  const ReadIndex request = std::get<ReadIndex>(cluster.take(2, 1).message);
  const std::size_t before = cluster.sent(2, 1);
  cluster.deliver(
      {.from = 1,
       .to = 2,
       .message = ReadIndexResult{.term = request.term,
                                  .request_id = request.request_id}});
  CPPUNIT_ASSERT_EQUAL(before, cluster.sent(2, 1));
  cluster.tick(2, kHeartbeatTicks);
  CPPUNIT_ASSERT_EQUAL(before + 1, cluster.sent(2, 1));
}

TEST(reads_fail_when_their_leader_steps_down) {
  Elections cluster = led();
  cluster.cut(1);
  cluster.read(1, 7);
  cluster.read(1, 8);
  cluster.elect_and_settle(2, {3});
  cluster.heal(1);
  cluster.settle_heartbeats(1, 2);
  CPPUNIT_ASSERT_EQUAL(std::string("7 failed, 8 failed"), cluster.reads(1));
}

// The refusal may be of the new term, so it waits for the disk.
TEST(requests_are_refused_when_their_leader_steps_down) {
  Elections cluster = led(5);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.drop_all();
  cluster.hold_disk(1);
  cluster.elect(3, {2, 4});
  cluster.deliver(cluster.take(3, 1));
  CPPUNIT_ASSERT(!cluster.has(1, 2));
  cluster.release_disk(1);

  CPPUNIT_ASSERT(!answer_in(cluster.take(1, 2)).success);
}

TEST(without_a_leader_a_read_fails_in_time) {
  Elections cluster({.term = 1});
  cluster.read(1, 7);
  cluster.tick(1, kReadTicksMax - 1);
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.reads(1));
  cluster.tick(1);
  CPPUNIT_ASSERT_EQUAL(std::string("7 failed"), cluster.reads(1));
}

TEST(without_a_majority_a_read_fails_in_time) {
  Elections cluster = led();
  cluster.cut(1);
  cluster.read(1, 7);
  cluster.tick_leader(1, kReadTicksMax);
  CPPUNIT_ASSERT_EQUAL(std::string("7 failed"), cluster.reads(1));
  CPPUNIT_ASSERT(cluster.role(1) == Role::kLeader);
}

TEST(without_a_majority_a_request_is_refused_in_time) {
  Elections cluster = led(5);
  cluster.read(2, 7);
  cluster.deliver(cluster.take(2, 1));
  cluster.drop_all();
  for (int i = 0; i < kReadTicksMax; ++i) {
    cluster.lose(1, 2, SIZE_MAX);
    cluster.tick_leader(1, 1);
  }
  CPPUNIT_ASSERT(!answer_in(cluster.take(1, 2)).success);
}

}  // namespace raft::read_failures_test
