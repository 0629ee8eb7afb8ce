// After a restore, the indexes that clients see go on from the leader's clock,
// so that fencing tokens rise.
#include <string>
#include <utility>

#include "store/kv_snapshot.h"
#include "tests/parts/driven_replica.h"
#include "tests/support/test.h"

namespace raft::restored_indexes_test {

constexpr Index kClockUs = 1'800'000'000'000'000;

// Returns what a file of the snapshot gives back.
KvSnapshot through_a_file(const KvSnapshot& snapshot) {
  KvSnapshot read{.last_applied = snapshot.last_applied};
  CPPUNIT_ASSERT(encode(snapshot, [&](const std::string& part) {
    return decode_part(part, read);
  }));
  return read;
}

// Restores the store from its own backup, and applies the clock at `index`.
void restore(KvStore& store, Index index, Index clock_us) {
  KvSnapshot backup = store.snapshot();
  backup.offsets.is_step_due = true;
  store.restore(through_a_file(backup));
  const Command clock = {.operation = Operation::kClock,
                         .value = std::to_string(clock_us)};
  store.apply(decode(encode(clock)).value(), index);
}

// A retry must get the index of its first response.
TEST(an_entry_keeps_its_index_through_later_restores) {
  KvStore store;

  restore(store, 10, kClockUs);
  restore(store, 20, kClockUs + 1000);

  CPPUNIT_ASSERT_EQUAL(Index{9}, store.client_index(9));
  CPPUNIT_ASSERT_EQUAL(kClockUs + 9, store.client_index(19));
  CPPUNIT_ASSERT_EQUAL(kClockUs + 1001, store.client_index(21));
}

TEST(a_slow_clock_does_not_lower_the_indexes_of_the_backup) {
  KvStore store;

  restore(store, 10, kClockUs);
  restore(store, 20, 5);

  CPPUNIT_ASSERT_EQUAL(kClockUs + 10, store.client_index(20));
}

TEST(a_second_leaders_clock_changes_nothing) {
  KvStore store;
  restore(store, 10, kClockUs);

  store.apply({.operation = Operation::kClock, .value = "9000000000000000"},
              12);

  CPPUNIT_ASSERT_EQUAL(kClockUs + 2, store.client_index(12));
}

// 0 makes a long poll return at once.
TEST(an_index_from_before_the_restore_names_no_entry) {
  KvStore store;

  restore(store, 10, kClockUs);

  CPPUNIT_ASSERT_EQUAL(Index{0}, store.offsets().log_index(11));
  CPPUNIT_ASSERT_EQUAL(Index{11}, store.offsets().log_index(kClockUs + 1));
}

TEST(a_restored_cluster_serves_only_once_its_clock_is_committed) {
  DrivenReplica leader;
  leader.replica().restore({.offsets = {.is_step_due = true}});
  leader.replica().set_wall_clock(kClockUs);
  leader.win();
  leader.put("v");
  CPPUNIT_ASSERT_EQUAL(Index{2}, leader.node().log().last_index());
  CPPUNIT_ASSERT(!leader.replica().is_ready());

  leader.acknowledge();
  leader.run();
  leader.acknowledge();

  CPPUNIT_ASSERT_EQUAL(std::string("applied"), leader.told());
  CPPUNIT_ASSERT_EQUAL(kClockUs + 1, leader.replica().store().client_index(3));
}

}  // namespace raft::restored_indexes_test
