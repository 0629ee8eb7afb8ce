// When a replica can serve: see "Health checks" in docs/api.md.
#include <utility>
#include <vector>

#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::replica_readiness_test {

// The tests advance the time in steps of this many ticks.
constexpr int kStepTicks = 5;
constexpr int kStepsPerSecond = 20;
constexpr int kStepsOfARead = kReadTicksMax / kStepTicks;  // until it times out

struct Fixture : Test {
  // Returns a request that brings the follower's log up to entry `last`.
  AppendEntries entries_up_to(Index last, Index leader_commit) const {
    const RaftLog& log = follower_.node().log();
    AppendEntries args{.term = 1,
                       .leader_id = 1,
                       .prev_log_index = log.last_index(),
                       .prev_log_term = log.last_term(),
                       .leader_commit = leader_commit};
    for (Index index = log.last_index() + 1; index <= last; ++index) {
      args.entries.push_back(
          {.term = 1, .index = index, .type = EntryType::kNoOp});
    }
    return args;
  }

  Readiness follower_after_a_step(Index last, Index leader_commit) {
    follower_.run_after(kStepTicks);
    follower_.hear(entries_up_to(last, leader_commit));
    return follower_.replica().readiness();
  }

  // The leader's write of a put never ends. Nodes 2 and 3 respond for three
  // seconds, and have stored its log up to `stored`.
  void hang_the_leaders_disk(Index stored) {
    leader_.replica().run(leader_.one(leader_.proposal("v")), leader_.now());
    const Term term = leader_.node().current_term();
    const AppendEntriesResult result{.term = term,
                                     .success = true,
                                     .match_index = stored,
                                     .match_term = term};
    for (int step = 0; step < 3 * kStepsPerSecond; ++step) {
      leader_.run_after(kStepTicks);
      for (const NodeId from : {NodeId{2}, NodeId{3}}) {
        leader_.run(
            leader_.one(Letter{.from = from, .to = 1, .message = result}));
      }
    }
  }

  DrivenReplica leader_{1};
  DrivenReplica follower_{2};
};

TEST(a_node_without_a_leader_is_not_ready) {
  follower_.run();

  CPPUNIT_ASSERT(follower_.replica().readiness() == Readiness::kNoLeader);
}

TEST(a_new_leader_is_ready_once_an_entry_of_its_term_is_committed) {
  leader_.win();
  CPPUNIT_ASSERT(leader_.replica().readiness() == Readiness::kNewLeader);

  leader_.acknowledge();
  CPPUNIT_ASSERT(leader_.replica().is_ready());
}

TEST(a_leader_that_hears_no_majority_is_not_ready) {
  // The last response comes between two heartbeats, and so does the timeout. At
  // the next heartbeat, the leader of stage 8 would step down.
  leader_.lead();
  leader_.run_after(1);
  leader_.acknowledge();

  BOUNDED_WHILE (leader_.replica().is_ready()) leader_.run_after(1);

  CPPUNIT_ASSERT(leader_.replica().readiness() == Readiness::kNoMajority);
}

TEST(a_follower_that_starts_behind_is_not_ready_until_it_has_caught_up) {
  CPPUNIT_ASSERT(follower_after_a_step(1, 9) == Readiness::kBehind);
  CPPUNIT_ASSERT(follower_after_a_step(8, 9) == Readiness::kBehind);
  CPPUNIT_ASSERT(follower_after_a_step(9, 9) == Readiness::kReady);
}

TEST(a_follower_that_gets_only_heartbeats_is_behind_once_a_read_would_fail) {
  follower_after_a_step(1, 1);

  for (int step = 0; step < kStepsOfARead; ++step) {
    CPPUNIT_ASSERT(follower_after_a_step(1, 2) == Readiness::kReady);
  }
  CPPUNIT_ASSERT(follower_after_a_step(1, 2) == Readiness::kBehind);
}

TEST(a_follower_that_missed_entries_in_a_pause_is_behind_at_once) {
  follower_after_a_step(1, 1);

  follower_.set_now(follower_.now() + std::chrono::seconds(5));
  follower_.hear(entries_up_to(1, 9));

  CPPUNIT_ASSERT(follower_.replica().readiness() == Readiness::kBehind);
}

// The leader commits one entry in each step.
TEST(a_busy_follower_that_always_lags_by_less_than_a_read_waits_stays_ready) {
  constexpr Index kLag = kStepsOfARead - 1;

  for (Index commit = 1; commit < 10 * kLag; ++commit) {
    const Index last = commit > kLag ? commit - kLag : 1;
    CPPUNIT_ASSERT(follower_after_a_step(last, commit) == Readiness::kReady);
  }
}

TEST(the_commit_index_of_a_rejected_leader_does_not_count) {
  follower_after_a_step(1, 1);

  follower_.hear(AppendEntries{.term = 0, .leader_id = 1, .leader_commit = 9});

  CPPUNIT_ASSERT(follower_.replica().is_ready());
}

TEST(a_leader_whose_disk_hangs_is_ready_if_the_others_store_its_entries) {
  leader_.lead();

  hang_the_leaders_disk(leader_.node().log().last_index() + 1);

  CPPUNIT_ASSERT(leader_.replica().is_ready());
  CPPUNIT_ASSERT(leader_.replica().leaders_disk_wait() ==
                 std::chrono::seconds(0));
}

TEST(a_leader_waits_for_its_hanging_disk_if_the_others_store_nothing) {
  leader_.lead();

  hang_the_leaders_disk(leader_.node().log().last_index());

  CPPUNIT_ASSERT(leader_.replica().leaders_disk_wait() ==
                 std::chrono::seconds(3));
}

}  // namespace raft::replica_readiness_test
