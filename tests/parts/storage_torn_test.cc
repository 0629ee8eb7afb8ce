// The durable log after a write that was cut short: what came before it is
// found, and the rest is cut off.
#include "disk/log_record.h"
#include "tests/parts/stored_log.h"
#include "tests/sim/parts/sim_disk.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::storage_torn_test {

constexpr std::uint64_t kFileBytes = 4096;

using Fixture = StorageFixture;

TEST(a_torn_batch_leaves_its_whole_entries_D_01) {
  auto log = must_start_on(disk_);
  log.append(batch(1, 3, 1));
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(4, 3, 2));
  const std::size_t end = end_of_records(disk_, kFirstFile);
  const auto whole = with(batch(1, 3, 1), batch(4, 3, 2));
  const std::size_t entry = entry_bytes(whole.back());

  for (std::size_t cut = start; cut <= end; ++cut) {
    SimDisk torn = disk_;
    torn.damage(kFirstFile, cut, std::string(kFileBytes - cut, '\0'));
    auto expected = whole;
    expected.resize(3 + std::min<std::size_t>(3, (cut - start) / entry));

    auto first = must_start_on(torn);
    CPPUNIT_ASSERT_EQUAL(terms_in(expected), terms_in(first.entries));
    CPPUNIT_ASSERT(expected == first.entries);
    torn.lose_power();
    CPPUNIT_ASSERT(expected == must_start_on(torn).entries);
  }
}

TEST(a_cut_is_said_in_the_log_D_01) {
  auto log = must_start_on(disk_);
  log.append(batch(1, 3, 1));
  const std::size_t start = end_of_records(disk_, kFirstFile);
  disk_.damage(kFirstFile, start, "12345");
  CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());

  must_start_on(disk_);
  CPPUNIT_ASSERT_EQUAL("cutting 5 bytes off disk/00000001.log at offset " +
                           std::to_string(start) +
                           ": they look like a torn write; the log "
                           "ends at entry 3\n",
                       log_.take());
  must_start_on(disk_);
  CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());
}

// The tail that was cut off held whole entries behind a torn one. A new batch
// ends where entry 3 began.
TEST(what_was_cut_off_never_comes_back_D_05) {
  auto log = must_start_on(disk_);
  log.append(batch(1, 1, 1));
  const std::size_t start = end_of_records(disk_, kFirstFile);
  const std::size_t command_bytes = 10 + marker_bytes();
  log.append(batch(2, 4, 1, command_bytes));
  disk_.damage(kFirstFile, start, "x");

  log = must_start_on(disk_);
  ASSERT_EQUAL(batch(1, 1, 1), log.entries);
  CPPUNIT_ASSERT_EQUAL(start, end_of_records(disk_, kFirstFile));
  log.append(batch(2, 1, 2, 10));
  disk_.lose_power();

  ASSERT_EQUAL(with(batch(1, 1, 1), batch(2, 1, 2, 10)),
               must_start_on(disk_).entries);
}

TEST(a_file_that_came_to_nothing_is_removed_D_06) {
  for (const std::size_t size : {0, 1, 4096}) {
    SimDisk disk(1);
    must_start_on(disk).append(batch(1, 3, 1));
    disk.directory()->open(kSecondFile)->allocate(size);

    auto log = must_start_on(disk);
    CPPUNIT_ASSERT(batch(1, 3, 1) == log.entries);
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, disk.contents().size());
    log.append(batch(4, 1, 1, 4000));
    disk.lose_power();
    CPPUNIT_ASSERT(with(batch(1, 3, 1), batch(4, 1, 1, 4000)) ==
                   must_start_on(disk).entries);
  }
}

}  // namespace raft::storage_torn_test
