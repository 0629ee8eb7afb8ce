// The sentences that a node logs in chosen situations: it says only what it can
// know, and a reason is that of the moment of the decision.
#include "common/observer/decision_recorder.h"

#include "common/decisions/decision_text.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::decision_recorder_test {

using namespace std::string_literals;

class RecordedReplica : public DrivenReplica {
 public:
  template <typename... Options>
  explicit RecordedReplica(NodeId id, const Options&... options)
      : DrivenReplica(id, {}, options...), self_(id) {
    replica().set_observer(recorder_);
    said();
  }

  // The sentences since the last call, one in each line.
  std::string said() {
    std::string text;
    for (const Decision& decision : recorder_.take_decisions()) {
      const std::string sentence = sentence_of(self_, decision);
      if (!sentence.empty()) text += sentence + "\n";
    }
    return text;
  }

  void hear_each_tick(const Message& message, int ticks) {
    for (int i = 0; i < ticks; ++i) {
      hear(message);
      run_after(1);
    }
  }

 private:
  const NodeId self_;
  DecisionRecorder recorder_{/*records_writes=*/true};
};

// Node 2 has acknowledged the whole log of the leader, node 1.
struct Fixture : Test {
  void setUp() override {
    leader.lead();
    leader.run_after(1);
    leader.put("a");
    leader.acknowledge();
    leader.run_after(1);
    leader.put("b");
    leader.acknowledge();
    leader.said();
  }

  RecordedReplica leader{1};
  RecordedReplica empty_follower{2};
  const AppendEntriesResult rejection_by_empty_node{.term = 1};
  const AppendEntries heartbeat_after_5{
      .term = 1, .leader_id = 1, .prev_log_index = 5, .prev_log_term = 1};
};

TEST(a_leader_reports_once_that_a_follower_has_lost_entries) {
  leader.hear_each_tick(rejection_by_empty_node, 110);
  expect_part("node 2 has lost entries 1 to ", leader.said());

  leader.hear_each_tick(rejection_by_empty_node, 300);
  CPPUNIT_ASSERT_EQUAL(""s, leader.said());
}

TEST(late_rejections_between_successes_are_no_loss) {
  for (int i = 0; i < 10; ++i) {
    leader.hear_each_tick(rejection_by_empty_node, 50);
    leader.acknowledge();
  }

  CPPUNIT_ASSERT_EQUAL(""s, leader.said());
}

// Each round of reads sends a heartbeat.
TEST(many_rejections_in_no_time_are_no_news) {
  for (int i = 0; i < 1000; ++i) {
    leader.hear(rejection_by_empty_node);
    empty_follower.hear(heartbeat_after_5);
  }

  CPPUNIT_ASSERT_EQUAL(""s, leader.said() + empty_follower.said());
}

TEST(a_follower_says_only_that_it_waits) {
  empty_follower.hear_each_tick(heartbeat_after_5, 300);

  CPPUNIT_ASSERT_EQUAL(
      "node 2 waits for entry 1: for a second, each AppendEntries from the "
      "leader, node 1, has begun after that entry. If this lasts, see the "
      "leader's log output\n"s,
      empty_follower.said());
}

#if RAFT_HAS_SESSIONS
TEST(a_command_that_changes_nothing_says_why) {
  const auto said_of = [this](const Command& command) {
    leader.run_after(1);  // so that the write waits for no batch
    leader.result_of(command);
    return leader.said();
  };
  const auto put_as = [](const std::string& client, std::uint64_t serial) {
    return Command{
        .key = "k", .value = "v", .client_id = client, .serial = serial};
  };
  said_of(put_as("alice", 1));
  said_of(put_as("alice", 2));

  expect_part("is a retry", said_of(put_as("alice", 2)));
  expect_part("has an older serial", said_of(put_as("alice", 1)));
  expect_part("may have evicted", said_of(put_as("bob", 2)));
  expect_part("no such key",
              said_of({.operation = Operation::kDelete, .key = "x"}));
  expect_part(R"(cas "k" "old" "new", whose condition fails)",
              said_of({.operation = Operation::kCas,
                       .key = "k",
                       .value = "new",
                       .expected = "old"}));
}
#endif

#if RAFT_HAS_ELECTIONS
// A node that was paused gets the request and the winner's first entry at once.
TEST(a_vote_compares_the_logs_as_they_were_before_the_next_message_5_4_1) {
  const RequestVote request{.term = 1, .candidate_id = 1};
  const AppendEntries no_op{
      .term = 1,
      .leader_id = 1,
      .entries = {{.term = 1, .index = 1, .type = EntryType::kNoOp}}};

  empty_follower.run({Letter{.from = 1, .to = 2, .message = request},
                      Letter{.from = 1, .to = 2, .message = no_op}});

  expect_part("as up-to-date as its own (empty)\nnode 2 appends entry 1",
              empty_follower.said());
}

// Ticks that bypass the observer stand for a core whose timer is too short.
TEST(a_campaign_soon_after_a_heartbeat_is_not_blamed_on_the_leader) {
  empty_follower.hear(heartbeat_after_5);
  auto& core = const_cast<RaftNode&>(empty_follower.node());
  BOUNDED_WHILE (core.idle_ticks() > 0) core.tick();

  empty_follower.run_after(1);

  const std::string said = empty_follower.said();
  expect_part("term 2", said);
  CPPUNIT_ASSERT_MESSAGE(said, !said.contains(':'));
}

TEST(the_refusal_of_a_damaged_request_has_its_reason) {
  empty_follower.hear(RequestVote{.term = 1, .candidate_id = 3});
  expect_part("names another sender", empty_follower.said());

  empty_follower.hear(RequestVote{.term = Term{1} << 40, .candidate_id = 1});
  expect_part("an impossible term", empty_follower.said());
}
#endif

#if RAFT_HAS_SNAPSHOTS
// Node 3 has acknowledged entry 1, and has been silent since. The leader has
// replaced entries 1 and 2 by a snapshot.
class CompactedLeader : public RecordedReplica {
 public:
  CompactedLeader() : RecordedReplica(1, SnapshotOptions{.kept_log_bytes = 0}) {
    lead();
    hear_node_3({.term = 1, .success = true, .match_index = 1}, /*ticks=*/1);
    put("a");
    for (int tick = 0; tick < 100; ++tick) {
      acknowledge();
      run_after(1);
    }
    run(one(SnapshotRequest{.done = [](std::optional<Index>) {}}));
    run(one(SnapshotTaken{.index = 2, .bytes = 0}));
  }

  std::uint64_t last_round() {
    std::uint64_t round = 0;
    for (const ReplicaOutput& output : outputs()) {
      for (const Letter& letter : output.messages) {
        const auto* args = std::get_if<AppendEntries>(&letter.message);
        if (args != nullptr) round = args->read_round;
      }
    }
    return round;
  }

  void hear_node_3(const AppendEntriesResult& result, int ticks) {
    for (int tick = 0; tick < ticks; ++tick) {
      run(one(Letter{.from = 3, .to = 1, .message = result}));
      run_after(1);
    }
  }
};

TEST(a_leader_reports_a_transfer_once_when_the_follower_returns) {
  CompactedLeader compacted;
  CPPUNIT_ASSERT(!compacted.said().contains("sends"));

  compacted.hear_node_3({.term = 1, .match_index = 1, .match_term = 1}, 300);

  CPPUNIT_ASSERT_EQUAL(
      "node 1 sends node 3 its snapshot up to entry 2: it would send entry 2 next, but has discarded it\n"s,
      compacted.said());
}

#if RAFT_HAS_MEMBERS
TEST(a_node_that_is_added_again_has_its_second_transfer_reported) {
  CompactedLeader compacted;
  const auto change_to = [&](const std::vector<NodeAddress>& members) {
    compacted.run(compacted.one(MembersRequest{
        .members = members,
        .config_index = compacted.node().log().configuration().index,
        .done = [](ChangeResult) {}}));
  };
  compacted.hear_node_3({.term = 1, .match_index = 1, .match_term = 1}, 10);
  change_to({{.id = 1}, {.id = 2}});
  for (int tick = 0; tick < 1000; ++tick) {
    compacted.acknowledge();
    compacted.run_after(1);
  }
  expect_part("sends node 3 its snapshot up to entry 2", compacted.said());

  change_to({{.id = 1}, {.id = 2}, {.id = 3}});
  // The leader ignores a newcomer's results of earlier rounds.
  compacted.hear_node_3({.term = 1, .read_round = compacted.last_round()}, 10);

  expect_part("sends node 3 its snapshot up to entry 2", compacted.said());
}
#endif

TEST(a_loss_that_a_snapshot_repairs_is_reported_without_a_remedy) {
  CompactedLeader compacted;

  compacted.hear_node_3(rejection_by_empty_node, 110);

  expect_part(
      "node 3 has lost entry 1, which it had acknowledged. The leader's "
      "snapshot replaces",
      compacted.said());
}

TEST(a_follower_that_gets_a_snapshot_waits_for_no_entry) {
  for (int i = 0; i < 10; ++i) {
    empty_follower.hear_each_tick(heartbeat_after_5, 50);
    empty_follower.hear(InstallSnapshot{.term = 1,
                                        .leader_id = 1,
                                        .last_included_index = 5,
                                        .last_included_term = 1});
  }

  CPPUNIT_ASSERT_EQUAL(""s, empty_follower.said());
}
#endif

}  // namespace raft::decision_recorder_test
