// A data directory knows whose it is, and each of its files says so. What it
// holds and this program can't keep to is refused in one line, never half read.
#include "disk/log_record.h"
#include "tests/parts/stored_log.h"
#include "tests/support/test.h"

namespace raft::storage_owner_test {

#if RAFT_HAS_ELECTIONS
const std::vector<RecordType> kHeader = {RecordType::kIdentity,
                                         kMembersType,
                                         RecordType::kBase,
                                         RecordType::kHardState,
                                         RecordType::kSyncMarker};
#else
const std::vector<RecordType> kHeader = {RecordType::kIdentity,
                                         kMembersType,
                                         RecordType::kBase,
                                         RecordType::kSyncMarker};
#endif

// Of a log with three entries of term 2 and this one.
std::string refusal_with(const Entry& entry) {
  SimDisk disk(1);
  must_start_on(disk).append(batch(1, 3, 2));
  const std::size_t end = end_of_records(disk, kFirstFile);
  std::string record;
  append_entry(record, {.file = 1, .offset = end}, entry);
  disk.damage(kFirstFile, end, record);
  return refusal_of(disk, owner_in("c"));
}

using Fixture = StorageFixture;

#if !RAFT_HAS_ELECTIONS
// The new leader may lack entries that the old one has committed, and would
// give their indexes to others in the same term.
TEST(the_log_of_a_cluster_with_another_fixed_leader_is_refused) {
  must_start_on(disk_).append(batch(1, 3, 1));
  LogOwner owner = owner_in("c");
  owner.leader = 2;
  const std::string refusal = refusal_of(disk_, owner);
  expect_part("members {1, 2, 3} and fixed leader 1, but this is", refusal);
  expect_part("members {1, 2, 3} and fixed leader 2; nothing", refusal);
}
#endif

TEST(an_owner_is_checked_without_reading_the_log) {
  CPPUNIT_ASSERT(is_checked(disk_, owner_in("c")));
  auto log = must_start_on(disk_);
  log.append(batch(1, 3, 1));
  log.append(batch(4, 1, 1, 4000));
  disk_.damage(kFirstFile, 0, std::string(4096, 'x'));
  const auto before = disk_.contents();

  CPPUNIT_ASSERT(is_checked(disk_, owner_in("c")));
  CPPUNIT_ASSERT(!is_checked(disk_, owner_in("d")));
  CPPUNIT_ASSERT(!is_checked(disk_, owner_in("c", 2)));
  CPPUNIT_ASSERT(before == disk_.contents());
}

// So no file needs an older one to be understood.
TEST(each_file_says_whose_log_it_is_and_where_it_begins) {
  auto log = must_start_on(disk_);
  log.append(batch(1, 3, 1));
  log.append(batch(4, 1, 1, 4000));
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, disk_.contents().size());
  for (const auto& [name, bytes] : disk_.contents()) {
    FilePosition at{.file = std::stoull(name)};
    std::vector<RecordType> types;
    while (types.empty() || types.back() != RecordType::kSyncMarker) {
      const auto record = record_at(bytes, at);
      CPPUNIT_ASSERT(record.has_value());
      types.push_back(record->type);
      at.offset += record->bytes;
    }
    CPPUNIT_ASSERT(types == kHeader);
  }
}

// As in a log that a later version of the program has written.
TEST(an_entry_of_an_unknown_type_is_refused) {
  Entry entry = entry_of(4, 1);
  entry.type = static_cast<EntryType>(99);
  expect_part(
      "disk/00000001.log holds an entry of type 99, which this "
      "program does not know; nothing was changed",
      refusal_with(entry));
}

// Of an older term than the one before, or behind a gap, as in a file that was
// put back from an old copy.
TEST(an_entry_that_can_not_be_the_next_one_is_refused) {
  for (const Entry& entry :
       {entry_of(4, 1), entry_of(0, 2), entry_of(5, 2), entry_of(9, 2)}) {
    expect_part("after entry 3. The record there contradicts earlier ones",
                refusal_with(entry));
  }
}

TEST(a_log_that_lacks_its_first_entries_is_refused) {
  must_start_on(disk_);
  const std::size_t end = end_of_records(disk_, kFirstFile);
  std::string record;
  append_base(record, {.file = 1, .offset = end}, {.index = 7, .term = 2});
  disk_.damage(kFirstFile, end, record);
  expect_part("nothing was changed", refusal_of(disk_, owner_in("c")));
}

}  // namespace raft::storage_owner_test
