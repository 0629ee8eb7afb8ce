// The durable log on a disk that lies: what was acknowledged is found, or the
// server refuses to start. It never starts with less.
#include "disk/log_record.h"
#include "tests/parts/stored_log.h"
#include "tests/support/test.h"

namespace raft::storage_damage_test {

constexpr std::uint64_t kFileBytes = 600;

// Entries 1 to 10 in three files, the last of them after a truncation, with
// a marker behind each batch that may be lost.
SimDisk disk_with_three_files() {
  SimDisk disk(1);
  auto log = must_start_on(disk, kFileBytes);
  log.append(batch(1, 2, 1));
  log.append(batch(3, 4, 1));
  log.append(batch(5, 3, 2));
  log.append(batch(8, 1, 2));
  log.storage->write_marker();
  log.append(batch(9, 2, 2));
  log.append(batch(10, 1, 3, 100));
  log.storage->write_marker();
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, disk.contents().size());
  return disk;
}

std::vector<Entry> entries_in_three_files() {
  return with(with(with(batch(1, 6, 1), batch(5, 3, 2)), batch(8, 3, 2)),
              batch(10, 1, 3, 100));
}

// Refuses for damage to the record at `offset`, and changes nothing.
bool refuses(SimDisk& disk, const std::string& name, std::size_t offset) {
  const auto before = disk.contents();
  const auto changes = disk.changes();
  const std::string refusal = start_on(disk, kFileBytes).refusal;
  const std::string place =
      "disk/" + name + " at offset " + std::to_string(offset) + ",";
  return refusal.contains(place) && before == disk.contents() &&
         changes == disk.changes();
}

void check_whole_or_refused(SimDisk& disk,
                            const std::string& name,
                            std::size_t offset) {
  const auto before = disk.contents();
  const StoredLog log = start_on(disk, kFileBytes);
  const std::string where = name + " at " + std::to_string(offset);
  if (log.refusal.empty()) {
    CPPUNIT_ASSERT_MESSAGE(where, entries_in_three_files() == log.entries);
    return;
  }
  CPPUNIT_ASSERT_MESSAGE(where, log.refusal.contains(name));
  CPPUNIT_ASSERT_MESSAGE(where, before == disk.contents());
}

using Fixture = StorageFixture;

TEST(no_flipped_bit_shortens_a_log_before_a_marker_D_02) {
  const SimDisk disk = disk_with_three_files();
  for (const auto& [name, bytes] : disk.contents()) {
    for (std::size_t offset = 0; offset < bytes.size(); ++offset) {
      for (int bit = 0; bit < 8; ++bit) {
        SimDisk damaged = disk;
        damaged.flip_bit(name, offset, bit);
        check_whole_or_refused(damaged, name, offset);
      }
    }
  }
}

TEST(no_lost_stretch_shortens_a_log_before_a_marker_D_02) {
  const SimDisk disk = disk_with_three_files();
  for (const auto& [name, bytes] : disk.contents()) {
    // Only the last file's last marker says that the rest of it was intact.
    const bool is_last = name == disk.contents().rbegin()->first;
    const std::size_t end =
        is_last ? end_of_records(disk, name) - marker_bytes() : bytes.size();
    for (const char byte : {'\0', '\3', '\xFF'}) {
      for (std::size_t size = 1; size <= end; size += 37) {
        for (std::size_t offset = 0; offset + size <= end; offset += 5) {
          SimDisk damaged = disk;
          damaged.damage(name, offset, std::string(size, byte));
          check_whole_or_refused(damaged, name, offset);
        }
      }
    }
  }
}

TEST(a_refusal_names_file_offset_and_entry_D_02) {
  auto log = must_start_on(disk_, kFileBytes);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(1, 3, 1));
  log.storage->write_marker();
  const std::size_t entry = entry_bytes(batch(1, 1, 1).front());
  disk_.flip_bit(kFirstFile, start + 3 * entry - 1, 0);

  const std::string expected =
      "the log is corrupt: disk/00000001.log at offset " +
      std::to_string(start + 2 * entry) + ", after entry 2. ";
  const std::string refusal = start_on(disk_, kFileBytes).refusal;
  CPPUNIT_ASSERT_EQUAL(expected, refusal.substr(0, expected.size()));
}

// Also by the next process, which has recovered it.
TEST(the_last_batch_gets_a_marker_when_there_is_nothing_to_do_D_03) {
  for (const bool is_recovered : {false, true}) {
    SimDisk disk(1);
    auto log = must_start_on(disk);
    log.append(batch(1, 9, 1));
    const std::size_t start = end_of_records(disk, kFirstFile);
    log.append(batch(10, 1, 1));
    if (is_recovered) log = must_start_on(disk);
    log.storage->write_marker();
    disk.stop_process();
    disk.flip_bit(kFirstFile, start + 30, 3);

    CPPUNIT_ASSERT(refuses(disk, kFirstFile, start));
  }
}

// However many bytes the batch leaves.
TEST(the_last_batch_of_a_full_file_gets_a_marker_too_D_03) {
  for (std::size_t bytes = 1; bytes < 1500; ++bytes) {
    SimDisk disk(1);
    auto log = must_start_on(disk, kFileBytes);
    log.append(batch(1, 1, 1));
    log.append(batch(2, 1, 1, bytes));
    log.storage->write_marker();
    disk.stop_process();
    const std::string last = disk.contents().rbegin()->first;
    const std::size_t end = end_of_records(disk, last);
    disk.damage(last, end - 2 * marker_bytes() - 1, "x");

    CPPUNIT_ASSERT_EQUAL(size_t{0}, start_on(disk).entries.size());
  }
}

TEST(the_first_records_of_a_file_are_covered_by_a_batch_D_03) {
  auto log = must_start_on(disk_);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(1, 1, 1));
  for (std::size_t offset = 0; offset < start; ++offset) {
    SimDisk damaged = disk_;
    damaged.flip_bit(kFirstFile, offset, 3);
    const std::size_t record = start_of_record(disk_, kFirstFile, offset);
    CPPUNIT_ASSERT(refuses(damaged, kFirstFile, record));
  }
}

// The first attempt to follow a full file fails before or after any of its
// steps. Damage to the full file is found all the same.
TEST(a_file_started_again_covers_the_one_before_D_03) {
  for (std::uint64_t crash = 1; crash <= 5; ++crash) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      SimDisk disk(seed);
      auto log = must_start_on(disk, kFileBytes);
      log.append(batch(1, 1, 1));
      const std::size_t start = end_of_records(disk, kFirstFile);
      log.append(batch(2, 1, 1));
      disk.crash_at(crash);
      CPPUNIT_ASSERT_THROW(log.append(batch(3, 1, 1, 600)), SimCrash);
      disk.lose_power();
      log = must_start_on(disk, kFileBytes);
      log.append(batch(3, 1, 1, 600));
      disk.flip_bit(kFirstFile, start + 30, 3);

      CPPUNIT_ASSERT(refuses(disk, kFirstFile, start));
    }
  }
}

TEST(a_missing_file_is_missed_D_02) {
  for (const std::string& name : {kFirstFile, kSecondFile}) {
    SimDisk disk = disk_with_three_files();
    disk.remove(name);
    const auto before = disk.contents();

    const std::string refusal = start_on(disk, kFileBytes).refusal;
    CPPUNIT_ASSERT(refusal.contains(name));
    CPPUNIT_ASSERT(before == disk.contents());
  }
}

TEST(no_length_is_believed_D_20) {
  auto log = must_start_on(disk_);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(1, 1, 1));
  for (const bool has_marker : {false, true}) {
    if (has_marker) log.storage->write_marker();
    for (const char* length : {"\xFF\xFF\xFF\xFF",
                               "\xFF\xFF\xFF\x7F",
                               "\xF0\x0F\0\0",
                               "\0\x0F\0\0"}) {
      SimDisk damaged = disk_;
      damaged.damage(kFirstFile, start, std::string(length, 4));
      if (has_marker) {
        CPPUNIT_ASSERT(refuses(damaged, kFirstFile, start));
      } else {
        CPPUNIT_ASSERT(must_start_on(damaged).entries.empty());
      }
    }
  }
}

}  // namespace raft::storage_damage_test
