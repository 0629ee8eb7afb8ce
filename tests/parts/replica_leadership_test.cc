// What clients are told whose leader was deposed, or can't be reached.
#include <string>
#include <utility>
#include <vector>

#include "replica/replica.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::replica_leadership_test {

constexpr Index kOpening = 1;  // the first entry of a term has no command
constexpr Index kPut = 2;

struct Fixture : Test {
  // Makes the node the leader, with one uncommitted put. Returns its term.
  Term lead_and_put() {
    node_.lead();
    node_.put("ours");
    CPPUNIT_ASSERT_EQUAL(kPut, node_.node().log().last_index());
    return node_.node().current_term();
  }

  void hear_next_leader(Index prev_log_index,
                        Term term,
                        std::vector<Entry> entries,
                        Index leader_commit) {
    node_.hear(AppendEntries{.term = term + 1,
                             .leader_id = 2,
                             .prev_log_index = prev_log_index,
                             .prev_log_term = term,
                             .entries = std::move(entries),
                             .leader_commit = leader_commit});
  }

  void read() {
    node_.run(node_.one(Read{[this](ReadStatus status) {
      node_.tell(status == ReadStatus::kReady ? "ready" : "unavailable");
    }}));
  }

  DrivenReplica node_;
};

TEST(K_10_a_put_that_the_next_leader_commits_at_once_is_answered) {
  const Term term = lead_and_put();
  hear_next_leader(kPut, term, {}, kPut);
  CPPUNIT_ASSERT_EQUAL(std::string("applied"), node_.told());
}

TEST(K_10_of_a_put_that_is_nowhere_committed_nobody_knows) {
  const Term term = lead_and_put();
  hear_next_leader(kOpening, term, {}, kOpening);
  CPPUNIT_ASSERT_EQUAL(std::string("leadership lost"), node_.told());
}

// One message deposes the leader, replaces the put's entry, and commits the
// replacement.
TEST(K_11_a_put_gets_no_answer_to_another_one_at_its_index) {
  const Term term = lead_and_put();
  const Entry another{.term = term + 1,
                      .index = kPut,
                      .command = encode({.key = "k", .value = "another"})};

  hear_next_leader(kOpening, term, {another}, kPut);

  CPPUNIT_ASSERT_EQUAL(std::string("leadership lost"), node_.told());
  CPPUNIT_ASSERT(node_.replica().store().get("k") == "another");
}

TEST(read_is_answered_when_a_majority_has_confirmed_the_leader_8) {
  node_.lead();

  read();
  CPPUNIT_ASSERT_EQUAL(std::string(), node_.told());
  node_.acknowledge();

  CPPUNIT_ASSERT_EQUAL(std::string("ready"), node_.told());
}

TEST(read_that_no_leader_confirms_ends_as_unavailable) {
  node_.lead();
  read();
  std::string told;
  for (int i = 0; i < 1000 && told.empty(); ++i) {
    node_.run_after(1);
    told = node_.told();
  }
  CPPUNIT_ASSERT_EQUAL(std::string("unavailable"), told);
}

// The follower's process was paused for longer than its election timeout, and a
// heartbeat has arrived meanwhile.
TEST(follower_that_was_held_up_hears_its_leader_first) {
  node_.hear(AppendEntries{.term = 1, .leader_id = 2});

  node_.run_after(1000);
  node_.hear(AppendEntries{.term = 1, .leader_id = 2});

  CPPUNIT_ASSERT(node_.node().role() == Role::kFollower);
}

TEST(follower_sleeps_until_its_election_timeout) {
  node_.run();
  const TimePoint next_run = node_.outputs().back().next_run;
  CPPUNIT_ASSERT(next_run >= node_.now() + (kElectionTicksMin - 1) * kTick);

  node_.set_now(next_run);
  node_.run();

  CPPUNIT_ASSERT(node_.node().role() != Role::kFollower);
}

}  // namespace raft::replica_leadership_test
