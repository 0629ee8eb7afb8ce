// A leader stalls although its heartbeats are answered, because most nodes
// store nothing, or because its own disk hangs.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::stalled_leader_test {

constexpr int kStepTicks = 10;
constexpr int kPatienceSteps = 100;  // ten seconds

struct Fixture : Test {
  Fixture() { leader_.lead(); }

  // Node 2 answers, and has stored the leader's log up to `index`.
  Letter result(Index index) const {
    const RaftNode& node = leader_.node();
    return {.from = 2,
            .to = 1,
            .message =
                AppendEntriesResult{.term = node.current_term(),
                                    .success = true,
                                    .match_index = index,
                                    .match_term = node.log().term_at(index)}};
  }

  // Time passes, and node 2 stores no more.
  void pass(int steps) {
    const Index stored = leader_.node().commit_index();
    for (int i = 0; i < steps; ++i) {
      leader_.run_after(kStepTicks);
      leader_.run(leader_.one(result(stored)));
    }
  }

  // The leader's next disk write never ends, while the `living` nodes store all
  // entries. Returns the number of steps until it sends TimeoutNow, or nothing
  // if it sends none in 2 * kPatienceSteps.
  std::optional<int> steps_until_hand_over(const std::vector<NodeId>& living) {
    Replica& replica = leader_.replica();
    const auto is_timeout_now = [](const Letter& letter) {
      return std::holds_alternative<TimeoutNow>(letter.message);
    };
    TimePoint now = leader_.now();
    replica.run(leader_.one(leader_.proposal("v")), now);
    for (int steps = 1; steps <= 2 * kPatienceSteps; ++steps) {
      now += kStepTicks * kTick;
      std::vector<Event> results;
      for (const NodeId from : living) {
        Letter one = result(leader_.node().log().last_index());
        one.from = from;
        results.emplace_back(std::move(one));
      }
      const ReplicaOutput output = replica.run(std::move(results), now);
      if (std::ranges::any_of(output.messages, is_timeout_now)) return steps;
    }
    return std::nullopt;
  }

  DrivenReplica leader_;
};

TEST(leader_that_commits_nothing_for_ten_seconds_is_not_ready) {
  pass(2 * kPatienceSteps);  // nobody writes
  CPPUNIT_ASSERT(leader_.replica().is_ready());
  leader_.put("large");

  pass(kPatienceSteps - 1);
  CPPUNIT_ASSERT(leader_.replica().is_ready());
  pass(2);
  CPPUNIT_ASSERT(leader_.replica().is_stalled());
  CPPUNIT_ASSERT(!leader_.replica().is_ready());

  leader_.acknowledge();
  CPPUNIT_ASSERT(leader_.replica().is_ready());
}

TEST(followers_of_such_a_leader_are_not_ready) {
  DrivenReplica follower(2);
  const Entry entry{.term = 1, .index = 1, .type = EntryType::kNoOp};
  Letter letter{
      .from = 1,
      .to = 2,
      .message = AppendEntries{
          .term = 1, .leader_id = 1, .entries = {entry}, .leader_commit = 1}};
  for (const bool is_stalled : {false, true, false}) {
    letter.guard.is_stalled = is_stalled;
    follower.run(follower.one(letter));
    CPPUNIT_ASSERT_EQUAL(!is_stalled, follower.replica().is_ready());
  }
}

// A leader whose disk hangs hands over to the other nodes, if they are a live
// majority. Otherwise the entries that it can't store would pile up in memory.
TEST(leader_whose_disk_stands_still_hands_over) {
  const std::optional<int> steps = steps_until_hand_over({2, 3});

  CPPUNIT_ASSERT(steps.has_value());
  CPPUNIT_ASSERT(*steps >= kPatienceSteps);
}

// Node 3 is dead. Node 2 would need the leader's vote, which it can't store.
TEST(leader_whose_disk_stands_still_stays_if_the_others_are_no_majority) {
  CPPUNIT_ASSERT(!steps_until_hand_over({2}));

  CPPUNIT_ASSERT(leader_.node().role() == Role::kLeader);
}

}  // namespace raft::stalled_leader_test
