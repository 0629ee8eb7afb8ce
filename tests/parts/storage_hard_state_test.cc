// Term and vote in the durable log: what was acknowledged is found again, it is
// one with the entries of its batch, and a log that has lost it is refused.
#include "disk/log_record.h"
#include "tests/parts/stored_log.h"
#include "tests/support/test.h"

namespace raft::storage_hard_state_test {

constexpr std::uint64_t kFileBytes = 4096;
constexpr NodeId kVote = 0x0202020202020202;  // no byte of it is 0

HardState found_on(SimDisk& disk) {
  return must_open(disk)->take_state().hard_state;
}

using Fixture = StorageFixture;

TEST(term_vote_and_entries_cost_one_write_and_one_sync) {
  auto storage = must_open(disk_);
  const auto before = disk_.changes();
  storage->append(HardState{1, 1}, entries_of(1, {1, 1}));
  CPPUNIT_ASSERT_EQUAL(before + 2, disk_.changes());
  storage->append({}, {});
  CPPUNIT_ASSERT_EQUAL(before + 2, disk_.changes());
}

// Files outlive programs: who changes these bytes must still read old ones.
TEST(a_hard_state_is_these_bytes) {
  std::string data;
  append_hard_state(data, {.file = 1}, {.current_term = 7, .voted_for = 9});
  CPPUNIT_ASSERT_EQUAL(hard_state_bytes({7, 9}), data.size());
  CPPUNIT_ASSERT(std::string("\x10\0\0\0", 4) == data.substr(0, 4));
  CPPUNIT_ASSERT(std::string("\4\7\0\0\0\0\0\0\0\x9\0\0\0\0\0\0\0", 17) ==
                 data.substr(8));
  const auto record = record_at(data, {.file = 1});
  CPPUNIT_ASSERT(record.has_value());
  CPPUNIT_ASSERT(hard_state_in(*record) == (HardState{7, 9}));
}

// Never the new term with the old vote: they are one record. Nobody was told
// of the new ones when they are torn.
TEST(D_13_a_torn_write_leaves_the_old_ones_or_the_new_E_03) {
  auto storage = must_open(disk_);
  storage->append(HardState{3, 1}, entries_of(1, {3}));
  const std::size_t start = end_of_records(disk_, kFirstFile);
  storage->append(HardState{4, kVote}, entries_of(2, {4}));
  const std::size_t end = end_of_records(disk_, kFirstFile);
  const HardState old = {3, 1};
  const HardState next = {4, kVote};

  for (std::size_t cut = start; cut <= end; ++cut) {
    SimDisk torn = disk_;
    torn.damage(kFirstFile, cut, std::string(kFileBytes - cut, '\0'));
    const PersistentState stored = must_open(torn)->take_state();
    const bool is_whole = cut >= start + hard_state_bytes(next);
    CPPUNIT_ASSERT(stored.hard_state == (is_whole ? next : old));
    CPPUNIT_ASSERT(stored.log.last_term() <= stored.hard_state.current_term);
  }
}

TEST(D_13_a_crash_at_any_change_loses_nothing_acknowledged) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    for (std::uint64_t change = 1; change <= 60; ++change) {
      SimDisk disk(seed);
      disk.crash_at(change);
      HardState acknowledged;
      HardState under_way;
      try {
        auto storage = must_open(disk);
        for (Term term = 1; term <= 20; ++term) {
          under_way = {term, 1 + term % 3};
          const bool has_entry = term % 4 == 0;
          storage->append(
              under_way,
              has_entry ? batch(term / 4, 1, term, 900) : std::vector<Entry>{});
          acknowledged = under_way;
        }
      } catch (const SimCrash&) {
      }
      disk.lose_power();
      const HardState found = found_on(disk);
      CPPUNIT_ASSERT(found == acknowledged || found == under_way);
    }
  }
}

TEST(D_14_entries_of_a_later_term_than_the_stored_are_refused) {
  must_open(disk_)->append(HardState{6, 1}, entries_of(1, {5, 6}));
  const std::size_t end = end_of_records(disk_, kFirstFile);
  std::string record;
  append_entry(record, {.file = 1, .offset = end}, entry_of(3, 7));
  disk_.damage(kFirstFile, end, record);
  disk_.stop_process();
  expect_part("corrupt", refusal_of(disk_, owner_in("c")));
}

TEST(D_14_a_lost_state_before_a_marker_is_refused) {
  auto storage = must_open(disk_);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  storage->append(HardState{7, 1}, entries_of(1, {7}));
  storage->write_marker();
  for (std::size_t at = 0; at < hard_state_bytes({7, 1}); ++at) {
    SimDisk damaged = disk_;
    damaged.flip_bit(kFirstFile, start + at, 2);
    expect_part("at offset " + std::to_string(start) + ",",
                refusal_of(damaged, owner_in("c")));
  }
}

// As in a file that was put back from an old copy.
TEST(a_term_that_falls_or_a_vote_that_changes_is_refused) {
  for (const HardState& next :
       {HardState{4, 1}, HardState{5, 2}, HardState{5, kNoNode}}) {
    SimDisk disk(1);
    must_open(disk)->append(HardState{5, 1}, {});
    const std::size_t end = end_of_records(disk, kFirstFile);
    std::string record;
    append_hard_state(record, {.file = 1, .offset = end}, next);
    disk.damage(kFirstFile, end, record);
    disk.stop_process();
    expect_part("corrupt", refusal_of(disk, owner_in("c")));
  }
}

}  // namespace raft::storage_hard_state_test
