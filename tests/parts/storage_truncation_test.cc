// A log that has lost its end is damaged: the server refuses to start, and
// names the file. No crash shortens a file, so this is not a torn write.
#include <string>

#include "common/journal/last_file.h"
#include "disk/log_record.h"
#include "tests/parts/stored_log.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"
#if RAFT_HAS_SNAPSHOTS
#include "tests/parts/stored_snapshot.h"
#endif

namespace raft::storage_truncation_test {

constexpr std::uint64_t kFileBytes = 600;

// Appends entries until the file `last` has some.
SimDisk disk_that_ends_in(const std::string& last) {
  SimDisk disk(1);
  auto log = must_start_on(disk, kFileBytes);
  Index next = 1;
  do {
    CPPUNIT_ASSERT_MESSAGE("the log begins no further file", next < 10'000);
    log.append(batch(next, 2, 1));
    next += 2;
  } while (!disk.contents().contains(last));
  log.storage->write_marker();
  return disk;
}

// Checks that a start is refused with these words, and leaves the disk
// unchanged.
void expect_refusal(SimDisk& disk, const std::string& words) {
  const auto before = disk.contents();
  expect_part(words, start_on(disk, kFileBytes).refusal);
  CPPUNIT_ASSERT(before == disk.contents());
}

void expect_refusal_at_any_length(const SimDisk& disk,
                                  const std::string& name) {
  const std::size_t whole = disk.contents().at(name).size();
  for (std::size_t size = 0; size < whole; ++size) {
    SimDisk truncated = disk;
    truncated.cut(name, size);
    expect_refusal(truncated,
                   "the log is corrupt: disk/" + name + " was truncated to " +
                       std::to_string(size) + " bytes");
  }
}

using Fixture = StorageFixture;

// A node refuses a truncated newest log file, even if the file is empty or ends
// between two records.
TEST(the_newest_file_is_refused_at_any_shorter_length_D_02) {
  for (const std::string& name : {kFirstFile, kSecondFile}) {
    expect_refusal_at_any_length(disk_that_ends_in(name), name);
  }
}

TEST(an_older_file_that_has_lost_a_record_is_refused_D_02) {
  const SimDisk disk = disk_that_ends_in(kSecondFile);
  const std::size_t entries_end =
      end_of_records(disk, kFirstFile) - marker_bytes();
  for (std::size_t size = 0; size < entries_end; ++size) {
    SimDisk truncated = disk;
    truncated.cut(kFirstFile, size);
    expect_refusal(truncated, "the log is corrupt: disk/" + kFirstFile);
  }
}

TEST(the_newest_file_is_missed_even_if_it_was_the_only_one_D_02) {
  for (const std::string& name : {kFirstFile, kSecondFile}) {
    SimDisk disk = disk_that_ends_in(name);
    disk.remove(name);

    expect_refusal(disk, "disk/" + name + " is missing");
  }
}

// The launcher of a local cluster checks each owner before any node starts.
TEST(the_check_of_the_owner_creates_no_file_in_place_of_a_missing_one) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  disk.remove(kFirstFile);

  CPPUNIT_ASSERT(is_checked(disk, owner_in("c")));

  expect_refusal(disk, "disk/" + kFirstFile + " is missing");
}

// A file of zeros looks like one that was allocated just before a crash, but
// the file "lock" notes that it had records.
TEST(the_newest_file_is_refused_if_it_holds_only_zeros_D_02) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  disk.damage(kSecondFile, 0, std::string(kFileBytes, '\0'));

  expect_refusal(disk, "disk/" + kSecondFile + " has lost its first records");
}

// The note in the file "lock" says where the log ends. It is empty if an
// earlier release wrote the directory.
TEST(without_a_note_a_file_that_ends_inside_an_entry_is_refused_D_02) {
  auto log = must_start_on(disk_, kFileBytes);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(1, 1, 1));
  const std::size_t end = start + entry_bytes(batch(1, 1, 1).front());
  disk_.lose_note();

  for (std::size_t size = start + 1; size < end; ++size) {
    SimDisk truncated = disk_;
    truncated.cut(kFirstFile, size);
    expect_refusal(truncated, "in the middle of a record");
  }
}

TEST(without_a_note_a_torn_write_is_still_cut_off_D_01) {
  auto log = must_start_on(disk_, kFileBytes);
  const std::size_t start = end_of_records(disk_, kFirstFile);
  log.append(batch(1, 1, 1));
  const std::size_t end = start + entry_bytes(batch(1, 1, 1).front());
  disk_.lose_note();

  for (std::size_t zeros = start; zeros < end; ++zeros) {
    SimDisk torn = disk_;
    torn.damage(kFirstFile, zeros, std::string(kFileBytes - zeros, '\0'));
    CPPUNIT_ASSERT(must_start_on(torn, kFileBytes).entries.empty());
  }
}

// Rubbish after the log's last record counts as a torn write here, although it
// begins like the length of a record that does not fit into the file.
TEST(without_a_note_rubbish_after_the_last_record_is_a_torn_write_D_01) {
  must_start_on(disk_, kFileBytes).append(batch(1, 1, 1));
  const std::size_t end = end_of_records(disk_, kFirstFile);
  disk_.lose_note();
  const std::string like_an_entry(100, static_cast<char>(RecordType::kEntry));
  const std::string up_to_the_end(kFileBytes - end, '\xA5');

  for (const std::string& rubbish : {like_an_entry, up_to_the_end}) {
    SimDisk torn = disk_;
    torn.damage(kFirstFile, end, rubbish);
    CPPUNIT_ASSERT(batch(1, 1, 1) == must_start_on(torn, kFileBytes).entries);
  }
}

// The truncated file ends in zeros, as it does after a torn write.
TEST(without_a_note_a_cut_within_a_value_of_zeros_gives_a_warning_D_02) {
  must_start_on(disk_, kFileBytes).append({{1, 1, std::string(200, '\0')}});
  disk_.lose_note();
  disk_.cut(kFirstFile, end_of_records(disk_, kFirstFile) - 100);

  must_start_on(disk_, kFileBytes);

  expect_part("unless the file was cut short", log_.take());
}

// A crash leaves only the last file unfinished, and never without the one
// before it.
TEST(without_a_note_emptied_files_are_refused_D_02) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  disk.lose_note();
  disk.cut(kFirstFile, 0);
  disk.cut(kSecondFile, 0);
  expect_refusal(disk, kFirstFile + " has lost its first records");

  disk.remove(kFirstFile);
  expect_refusal(disk, kSecondFile + " has lost its first records");
}

// A copy onto a full disk creates the remaining files, and leaves them empty.
TEST(an_empty_note_beside_an_empty_last_file_is_refused_D_02) {
  for (const std::string& name : {kFirstFile, kSecondFile}) {
    SimDisk disk = disk_that_ends_in(name);
    disk.lose_note();
    disk.cut(name, 0);

    expect_refusal(disk, "as in a copy onto a full disk");
  }
}

TEST(a_first_start_recovers_from_a_crash_within_its_first_note) {
  note_creation(*disk_.directory());
  const std::string note = disk_.directory()->note();

  for (std::size_t written = 0; written <= note.size(); ++written) {
    SimDisk disk(1);
    disk.directory()->set_note(note.substr(0, written) +
                               std::string(note.size() - written, '\0'));

    CPPUNIT_ASSERT(must_start_on(disk, kFileBytes).entries.empty());
  }
}

TEST(an_unfinished_file_does_not_hide_that_the_noted_one_is_short_D_02) {
  SimDisk disk = disk_that_ends_in(kFirstFile);
  disk.directory()->open(kSecondFile);

  expect_refusal_at_any_length(disk, kFirstFile);
}

TEST(a_torn_note_gives_one_warning_and_is_replaced) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  const std::string note = disk.directory()->note();
  disk.directory()->set_note(std::string(note.size(), 'x'));

  must_start_on(disk, kFileBytes);

  expect_part("disk/lock, which notes where the log ends, is damaged",
              log_.take());
  CPPUNIT_ASSERT(note == disk.directory()->note());
}

// The first note is complete before any file is created.
TEST(a_torn_note_beside_an_empty_log_file_is_refused_D_02) {
  SimDisk disk = disk_that_ends_in(kFirstFile);
  disk.directory()->set_note(std::string(marker_bytes(), 'x'));
  disk.cut(kFirstFile, 0);

  expect_refusal(disk, "is damaged, and the log is gone");
}

TEST(a_note_that_is_cut_short_is_refused_D_02) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  const std::string note = disk.directory()->note();
  disk.directory()->set_note(note.substr(0, 10));

  expect_refusal(disk, "disk/lock, which notes where the log ends, is missing");
}

// Earlier releases left the file "lock" empty, and a crash can leave it empty
// or full of zeros.
TEST(a_note_that_was_never_written_gives_no_warning) {
  for (const std::size_t zeros : {std::size_t{0}, marker_bytes()}) {
    SimDisk disk = disk_that_ends_in(kSecondFile);
    disk.directory()->set_note(std::string(zeros, '\0'));

    must_start_on(disk, kFileBytes);

    CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());
  }
}

TEST(a_directory_without_a_note_gets_one_at_its_next_start) {
  SimDisk disk = disk_that_ends_in(kSecondFile);
  disk.lose_note();

  must_start_on(disk, kFileBytes);

  expect_refusal_at_any_length(disk, kSecondFile);
}

#if RAFT_HAS_SNAPSHOTS
// After a snapshot, the first records of a file include entries.
TEST(the_file_behind_a_snapshot_is_refused_at_any_shorter_length_D_02) {
  auto log = must_start_on(disk_, kFileBytes);
  log.append(batch(1, 4, 1));
  const EntryId last{.index = 2, .term = 1};
  CPPUNIT_ASSERT(store_snapshot(
      log.storage->directory(), owner_in("c"), last, KvStore().snapshot()));
  log.storage->compact({.base = last}, {}, batch(3, 2, 1));

  expect_refusal_at_any_length(disk_, kSecondFile);
}
#endif

}  // namespace raft::storage_truncation_test
