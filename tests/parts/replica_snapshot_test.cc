// When a replica takes a snapshot (§7), and how it installs one from its
// leader.
#include <optional>
#include <string>

#include "replica/replica.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::replica_snapshot_test {

constexpr std::uint64_t kSnapshotLogBytes = 1000;

struct Fixture : Test {
  void setUp() override { leader_.lead(); }

  void put(const std::string& value) {
    leader_.put(value);
    leader_.acknowledge();
    CPPUNIT_ASSERT_EQUAL(std::string("applied"), leader_.told());
  }

  void ask_for_snapshot(SnapshotRequest request = {}) {
    request.done = [this](std::optional<Index> index) {
      leader_.tell(index ? "up to " + std::to_string(*index) : "none");
    };
    leader_.run(leader_.one(std::move(request)));
  }

  // Returns the snapshot that the leader has begun since the last call, if any.
  std::optional<NewSnapshot> take_new_snapshot() {
    std::optional<NewSnapshot> taken;
    for (ReplicaOutput& output : std::exchange(leader_.outputs(), {})) {
      if (!output.new_snapshot) continue;
      CPPUNIT_ASSERT(!taken);
      taken = std::move(output.new_snapshot);
    }
    return taken;
  }

  // What a follower has loaded from a file that the leader has written.
  SnapshotLoaded loaded() {
    ask_for_snapshot();
    const auto snapshot = take_new_snapshot();
    CPPUNIT_ASSERT(snapshot.has_value());
    snapshot->store->last_applied = snapshot->last.index;
    SnapshotLoaded loaded{.last = snapshot->last, .store = snapshot->store};
#if RAFT_HAS_MEMBERS
    loaded.configuration = snapshot->configuration;
#endif
    return loaded;
  }

  DrivenReplica leader_{
      kLeader, {}, SnapshotOptions{.log_bytes = kSnapshotLogBytes}};
};

TEST(snapshot_is_due_after_so_many_bytes_of_log_7) {
  CPPUNIT_ASSERT(!take_new_snapshot());

  put(std::string(kSnapshotLogBytes, 'v'));

  const auto snapshot = take_new_snapshot();
  CPPUNIT_ASSERT(snapshot.has_value());
  CPPUNIT_ASSERT_EQUAL(leader_.node().last_applied(), snapshot->last.index);
  // No second snapshot begins while the first is being written.
  put(std::string(kSnapshotLogBytes, 'w'));
  CPPUNIT_ASSERT(!take_new_snapshot());
}

TEST(operator_is_answered_when_the_snapshot_is_written) {
  put("v");

  ask_for_snapshot();
  const auto snapshot = take_new_snapshot();
  CPPUNIT_ASSERT(snapshot.has_value());
  CPPUNIT_ASSERT_EQUAL(std::string(), leader_.told());
  leader_.run(
      leader_.one(SnapshotTaken{.index = snapshot->last.index, .bytes = 100}));

  CPPUNIT_ASSERT_EQUAL(std::string("up to 2"), leader_.told());
  CPPUNIT_ASSERT_EQUAL(Index{2}, leader_.node().snapshot_index());
}

TEST(damaged_snapshot_is_replaced_also_without_a_new_entry) {
  put(std::string(kSnapshotLogBytes, 'v'));
  const Index index = take_new_snapshot().value().last.index;
  leader_.run(leader_.one(SnapshotTaken{.index = index, .bytes = 100}));

  leader_.run(leader_.one(SnapshotDamaged{.index = index - 1}));
  CPPUNIT_ASSERT(!take_new_snapshot());  // There is a newer one.

  leader_.run(leader_.one(SnapshotDamaged{.index = index}));
  CPPUNIT_ASSERT_EQUAL(index, take_new_snapshot().value().last.index);
}

TEST(operator_is_answered_only_when_a_damaged_snapshot_is_replaced) {
  put(std::string(kSnapshotLogBytes, 'v'));
  const Index index = take_new_snapshot().value().last.index;
  leader_.run(leader_.one(SnapshotTaken{.index = index, .bytes = 100}));
  leader_.run(leader_.one(SnapshotDamaged{.index = index}));

  ask_for_snapshot();

  CPPUNIT_ASSERT_EQUAL(std::string(), leader_.told());
  leader_.run(leader_.one(SnapshotTaken{.index = index, .bytes = 100}));
  CPPUNIT_ASSERT_EQUAL(std::string("up to 2"), leader_.told());
}

#if RAFT_HAS_GUARD
// A request for a stale snapshot gets a new file, even if the existing snapshot
// has the same index, because the old file may have been damaged since.
TEST(stale_request_waits_for_its_own_file_also_without_a_new_entry) {
  put(std::string(kSnapshotLogBytes, 'v'));
  const Index index = take_new_snapshot().value().last.index;
  leader_.run(leader_.one(SnapshotTaken{.index = index, .bytes = 100}));

  ask_for_snapshot({.is_stale = true});
  leader_.run();

  CPPUNIT_ASSERT_EQUAL(std::string(), leader_.told());
  leader_.run(leader_.one(SnapshotTaken{.index = index, .bytes = 100}));
  CPPUNIT_ASSERT_EQUAL(std::string("up to 2"), leader_.told());
}
#endif

TEST(snapshot_under_way_is_enough_to_replace_a_damaged_one) {
  put(std::string(kSnapshotLogBytes, 'v'));
  const Index damaged = take_new_snapshot().value().last.index;
  leader_.run(leader_.one(SnapshotTaken{.index = damaged, .bytes = 100}));
  put(std::string(kSnapshotLogBytes, 'w'));
  const Index next = take_new_snapshot().value().last.index;

  leader_.run(leader_.one(SnapshotDamaged{.index = damaged}));
  leader_.run(leader_.one(SnapshotTaken{.index = next, .bytes = 100}));

  CPPUNIT_ASSERT(!take_new_snapshot());
  CPPUNIT_ASSERT_EQUAL(next, leader_.node().snapshot_index());
}

TEST(operator_learns_that_the_disk_has_no_room) {
  ask_for_snapshot();
  const auto snapshot = take_new_snapshot();
  CPPUNIT_ASSERT(snapshot.has_value());

  leader_.run(leader_.one(SnapshotTaken{.index = snapshot->last.index}));

  CPPUNIT_ASSERT_EQUAL(std::string("none"), leader_.told());
  CPPUNIT_ASSERT_EQUAL(Index{0}, leader_.node().snapshot_index());
}

#if RAFT_HAS_GUARD
// A stale snapshot includes entries that may be committed without this node's
// knowledge, because the other nodes may be lost. It replaces the log only once
// those entries are known to be committed.
TEST(stale_snapshot_has_all_of_the_log) {
  put("v");
  leader_.put("w");

  ask_for_snapshot({.is_stale = true});
  const auto snapshot = take_new_snapshot();
  CPPUNIT_ASSERT(snapshot.has_value());
  CPPUNIT_ASSERT(snapshot->store->values.find("k") == "w");
  CPPUNIT_ASSERT(leader_.replica().store().get("k") == "v");
  leader_.run(
      leader_.one(SnapshotTaken{.index = snapshot->last.index, .bytes = 100}));

  CPPUNIT_ASSERT_EQUAL(std::string("up to 3"), leader_.told());
  CPPUNIT_ASSERT_EQUAL(Index{0}, leader_.node().snapshot_index());
  leader_.acknowledge();
  leader_.run();
  CPPUNIT_ASSERT_EQUAL(Index{3}, leader_.node().snapshot_index());
}

// This version can't apply entry 3. A snapshot that skipped it, but included
// entry 4, would hold a state that the cluster never had.
TEST(stale_snapshot_ends_before_a_command_of_a_newer_program) {
  const Term term = leader_.node().current_term() + 1;
  leader_.hear(AppendEntries{
      .term = term,
      .leader_id = 2,
      .prev_log_index = 1,
      .prev_log_term = leader_.node().log().term_at(1),
      .entries = {{term, 2, encode({.key = "k", .value = "before"})},
                  {term, 3, "6:rename,1:k,1:l,"},
                  {term, 4, encode({.key = "k", .value = "after"})}}});

  ask_for_snapshot({.is_stale = true});

  const NewSnapshot snapshot = take_new_snapshot().value();
  CPPUNIT_ASSERT_EQUAL(Index{2}, snapshot.last.index);
  CPPUNIT_ASSERT(snapshot.store->values.find("k") == "before");
}

// While the stale snapshot up to entry 3 is being written, another leader
// replaces that entry.
TEST(log_does_not_begin_after_a_snapshot_of_replaced_entries) {
  put("v");
  leader_.put("w");
  ask_for_snapshot({.is_stale = true});
  const Term term = leader_.node().current_term() + 1;

  leader_.hear(AppendEntries{
      .term = term,
      .leader_id = 2,
      .prev_log_index = 2,
      .prev_log_term = leader_.node().log().term_at(2),
      .entries = {{.term = term, .index = 3, .type = EntryType::kNoOp}},
      .leader_commit = 3});
  leader_.run(leader_.one(SnapshotTaken{.index = 3, .bytes = 100}));

  CPPUNIT_ASSERT_EQUAL(Index{3}, leader_.node().last_applied());
  CPPUNIT_ASSERT_EQUAL(Index{0}, leader_.node().snapshot_index());
}

// The new leader's log is shorter than the first snapshot.
TEST(stale_request_gets_no_snapshot_that_a_later_leader_has_overruled) {
  const Term first = leader_.node().current_term();
  const auto hear_puts = [&](Term term, const std::string& value, Index last) {
    AppendEntries args{.term = term,
                       .leader_id = 2,
                       .prev_log_index = 1,
                       .prev_log_term = first};
    for (Index index = 2; index <= last; ++index) {
      args.entries.push_back(
          {term, index, encode({.key = "k", .value = value})});
    }
    leader_.hear(args);
  };
  hear_puts(first + 1, "uncommitted", 4);
  ask_for_snapshot({.is_stale = true});
  CPPUNIT_ASSERT_EQUAL(Index{4}, take_new_snapshot().value().last.index);
  hear_puts(first + 2, "acknowledged", 2);

  leader_.run(leader_.one(SnapshotTaken{.index = 4, .bytes = 100}));

  CPPUNIT_ASSERT_EQUAL(std::string(), leader_.told());
  const NewSnapshot next = take_new_snapshot().value();
  CPPUNIT_ASSERT(next.store->values.find("k") == "acknowledged");
  leader_.run(leader_.one(SnapshotTaken{.index = 2, .bytes = 100}));
  CPPUNIT_ASSERT_EQUAL(std::string("up to 2"), leader_.told());
}
#endif

TEST(leaders_snapshot_replaces_the_store_7) {
  put("v");
  DrivenReplica follower(2);

  follower.run(follower.one(loaded()));

  CPPUNIT_ASSERT(follower.replica().store().get("k") == "v");
  CPPUNIT_ASSERT_EQUAL(Index{2}, follower.node().last_applied());
  CPPUNIT_ASSERT(follower.outputs().front().replaced_store != nullptr);
  CPPUNIT_ASSERT(follower.outputs().back().replaced_store == nullptr);
}

// The last entry is that of a new leader, and has no command. A client that
// goes from one node to the next must not see the index fall.
TEST(index_of_a_get_is_the_same_with_and_without_a_snapshot) {
  DrivenReplica follower(2);

  follower.run(follower.one(loaded()));

  CPPUNIT_ASSERT_EQUAL(Index{1}, leader_.replica().store().last_applied());
  CPPUNIT_ASSERT_EQUAL(Index{1}, follower.replica().store().last_applied());
}

}  // namespace raft::replica_snapshot_test
