// What becomes of a client's put, and what the client is told.
#include "replica/replica.h"

#include <string>

#include "tests/paper/bounded_while.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::replica_test {

TEST(client_is_answered_when_its_entry_is_applied_5_3) {
  DrivenReplica leader;
  leader.lead();

  leader.put("v");
  CPPUNIT_ASSERT_EQUAL(std::string(), leader.told());
  CPPUNIT_ASSERT(!leader.replica().store().get("k"));
  leader.acknowledge();

  CPPUNIT_ASSERT_EQUAL(std::string("applied"), leader.told());
  CPPUNIT_ASSERT(leader.replica().store().get("k") == "v");
}

// run() itself answers no client. The server first publishes its status,
// because the client may look for its write there next.
TEST(client_is_answered_when_the_server_says_so) {
  DrivenReplica follower(2);

  ReplicaOutput output = follower.replica().run(
      follower.one(follower.proposal("v")), follower.now());
  CPPUNIT_ASSERT_EQUAL(std::string(), follower.told());
  answer_clients(output);

  CPPUNIT_ASSERT_EQUAL(std::string("not leader"), follower.told());
  CPPUNIT_ASSERT_EQUAL(Index{0}, follower.node().log().last_index());
}

TEST(follower_applies_what_its_leader_has_committed_5_3) {
  DrivenReplica follower(2);
  const Entry entry{
      .term = 1, .index = 1, .command = encode({.key = "k", .value = "v"})};

  follower.hear(AppendEntries{.term = 1, .leader_id = 1, .entries = {entry}});
  CPPUNIT_ASSERT(!follower.replica().store().get("k"));
  follower.hear(AppendEntries{.term = 1,
                              .leader_id = 1,
                              .prev_log_index = 1,
                              .prev_log_term = 1,
                              .leader_commit = 1});

  CPPUNIT_ASSERT(follower.replica().store().get("k") == "v");
}

// If a leader without a majority accepted writes, its log would grow, and its
// clients would wait in vain.
TEST(leader_without_a_majority_refuses_a_put) {
  DrivenReplica leader;
  leader.lead();
  const Index last = leader.node().log().last_index();

  for (int i = 0; i < 1000 && leader.node().has_active_quorum(); ++i) {
    leader.run_after(1);
  }
  leader.put("v");

  const bool is_leader = leader.node().role() == Role::kLeader;
  CPPUNIT_ASSERT_EQUAL(std::string(is_leader ? "unavailable" : "not leader"),
                       leader.told());
  CPPUNIT_ASSERT_EQUAL(last, leader.node().log().last_index());
}

// The put's deadline has passed, so its client no longer waits for the result.
TEST(put_that_comes_too_late_is_not_executed) {
  DrivenReplica leader;
  leader.lead();
  const Index last = leader.node().log().last_index();

  leader.put("v", leader.now());

  CPPUNIT_ASSERT_EQUAL(std::string("late"), leader.told());
  CPPUNIT_ASSERT_EQUAL(last, leader.node().log().last_index());
}

// A replica applies a long log in several runs. Between two runs, the server
// handles new events, but does not sleep.
TEST(long_log_is_applied_in_pieces) {
  RaftLog log;
  const std::string command =
      encode({.key = "k", .value = std::string(50'000, 'v')});
  for (Index i = 1; i <= 9; ++i) {
    log.append({.term = 1, .index = i, .command = command});
  }
  DrivenReplica leader(kLeader, std::move(log));

  leader.lead();
  int runs = 0;
  BOUNDED_WHILE (leader.outputs().back().next_run <= leader.now()) {
    leader.run();
    ++runs;
  }

  CPPUNIT_ASSERT(runs > 2);
  CPPUNIT_ASSERT_EQUAL(leader.node().commit_index(),
                       leader.node().last_applied());
}

#if RAFT_HAS_SESSIONS
// The retry of an applied write gets its result instead of a refusal. A
// follower's "not leader" stands for all refusals here, because the same code
// handles them.
TEST(retry_of_an_applied_write_gets_its_result_in_place_of_a_refusal_8) {
  DrivenReplica follower(2);
  Command write = {.key = "k", .value = "v", .client_id = "c", .serial = 1};
  follower.hear(AppendEntries{
      .term = 1,
      .leader_id = 1,
      .entries = {{.term = 1, .index = 1, .command = encode(write)}},
      .leader_commit = 1});
  const auto told = [&](std::uint64_t serial) {
    Proposal proposal = follower.proposal("v");
    write.serial = serial;
    proposal.command = write;
    follower.run(follower.one(std::move(proposal)));
    follower.run_after(2);
    return follower.told();
  };

  CPPUNIT_ASSERT_EQUAL(std::string("applied"), told(1));
  CPPUNIT_ASSERT_EQUAL(std::string("not leader"), told(2));
}
#endif

}  // namespace raft::replica_test
