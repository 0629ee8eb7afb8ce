// The file of a snapshot: what was written is read again, or the file is
// refused. No room for it is no reason for a node to stop.
#include "disk/snapshot_file.h"

#include <csignal>
#include <fstream>
#include <string>
#include <sys/stat.h>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/parts/forged_record.h"
#include "tests/parts/stored_log.h"
#include "tests/parts/stored_snapshot.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#if RAFT_HAS_GUARD
#include "extras/disk/data_directory_backup.h"
#endif

namespace raft::snapshot_file_test {

constexpr EntryId kLast = {.index = 105, .term = 3};
const std::string kName = "00000000000000000105.snapshot";

// Of a store with `keys` keys and as many sessions.
KvSnapshot snapshot_of(int keys) {
  KvStore store;
  for (int i = 0; i < keys; ++i) {
    store.apply({.key = "key " + std::to_string(i),
                 .value = std::string(100, 'v'),
                 .client_id = "client " + std::to_string(i),
                 .serial = 1},
                kLast.index,
                kLast.term);
  }
  return store.snapshot();
}

// A disk with a snapshot of so many keys, and nothing else.
SimDisk disk_with_snapshot(int keys, NodeId id = 1) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  const auto bytes =
      store_snapshot(*directory, owner_in("c", id), kLast, snapshot_of(keys));
  CPPUNIT_ASSERT_MESSAGE("The function fails: " + complaint_of(bytes),
                         bytes.has_value());
  CPPUNIT_ASSERT_MESSAGE("No file has the snapshot's name.",
                         disk.contents().contains(kName));
  CPPUNIT_ASSERT_EQUAL_MESSAGE("The size that the function returns:",
                               std::uint64_t{disk.contents().at(kName).size()},
                               *bytes);
  disk.lose_power();
  return disk;
}

Result<KvSnapshot> found_on(SimDisk& disk,
                            const LogOwner& owner = owner_in("c"),
                            EntryId last = kLast) {
  const auto before = disk.contents();
  const auto directory = disk.directory();
  auto found = read_snapshot(*directory, owner, last);
  CPPUNIT_ASSERT(before == disk.contents());
  return found;
}

// Where the record begins that the byte at `offset` belongs to.
std::size_t record_with(const std::string& bytes, std::size_t offset) {
  FilePosition at;
  while (const auto record = record_at(bytes, at)) {
    if (at.offset + record->bytes > offset) break;
    at.offset += record->bytes;
  }
  return at.offset;
}

void check_damaged_at(SimDisk disk, std::size_t offset) {
  const auto found = found_on(disk);
  CPPUNIT_ASSERT(!found);
  const std::string expected = "disk/" + kName + " is damaged at offset " +
                               std::to_string(offset) +
                               ", or is not a snapshot";
  CPPUNIT_ASSERT_EQUAL(expected, found.error().message);
}

TEST(what_was_written_is_read_again) {
  for (const int keys : {0, 1, 1000}) {
    SimDisk disk = disk_with_snapshot(keys);
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, disk.contents().size());
    const auto found = found_on(disk);
    CPPUNIT_ASSERT(found.has_value());
    const KvSnapshot expected = snapshot_of(keys);
    CPPUNIT_ASSERT_EQUAL(kLast.index, found->last_applied);
    ASSERT_EQUAL(expected.sessions, found->sessions);
    ASSERT_EQUAL(keys_and_values(expected), keys_and_values(*found));
  }
}

// Each of which is durable before the next one.
TEST(a_large_snapshot_is_written_in_pieces) {
  KvStore store;
  for (int i = 0; i < 10; ++i) {
    store.apply({.key = std::to_string(i), .value = std::string(1 << 20, 'v')});
  }
  SimDisk disk(1);
  const auto directory = disk.directory();
  const auto before = disk.changes();
  CPPUNIT_ASSERT(
      store_snapshot(*directory, owner_in("c"), kLast, store.snapshot()));
  CPPUNIT_ASSERT(disk.changes() - before > 3 * 3);
  disk.lose_power();
  CPPUNIT_ASSERT_EQUAL(std::size_t{10}, found_on(disk)->values.size());
}

TEST(the_files_of_all_nodes_are_the_same_C_21) {
  CPPUNIT_ASSERT(disk_with_snapshot(100, 1).contents() ==
                 disk_with_snapshot(100, 2).contents());
}

TEST(a_flipped_bit_is_found_C_15) {
  const SimDisk disk = disk_with_snapshot(5);
  const std::string bytes = disk.contents().at(kName);
  for (std::size_t offset = 0; offset < bytes.size(); ++offset) {
    SimDisk damaged = disk;
    damaged.flip_bit(kName, offset, static_cast<int>(offset % 8));
    check_damaged_at(damaged, record_with(bytes, offset));
  }
}

TEST(a_file_that_was_cut_is_refused_C_15) {
  const SimDisk disk = disk_with_snapshot(5);
  const std::string bytes = disk.contents().at(kName);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    SimDisk damaged = disk;
    damaged.cut(kName, size);
    check_damaged_at(damaged, record_with(bytes, size));
  }
}

// Types and payloads, in their order.
using Records = std::vector<std::pair<char, std::string>>;

Records records_in(const std::string& bytes) {
  Records records;
  FilePosition at;
  while (const auto record = record_at(bytes, at)) {
    records.emplace_back(static_cast<char>(record->type), record->payload);
    at.offset += record->bytes;
  }
  return records;
}

// A file with these records, each with the right checksum.
std::string file_of(const Records& records) {
  std::string bytes;
  for (const auto& [type, payload] : records) {
    bytes += forged_record({.offset = bytes.size()}, type, payload);
  }
  return bytes;
}

// Variants of a whole file, in which the cluster's id or the last entry is
// missing, misplaced or invalid.
std::vector<Records> with_bad_first_records(const Records& whole) {
  std::vector<Records> files = {{whole.back()}};
  const std::size_t base = 2;
  CPPUNIT_ASSERT_EQUAL(static_cast<char>(RecordType::kBase), whole[base].first);
  for (const std::size_t needed : {std::size_t{0}, base}) {
    Records records = whole;
    records.erase(records.begin() + static_cast<std::ptrdiff_t>(needed));
    files.push_back(records);
    records.insert(records.end() - 1, whole[needed]);
    files.push_back(records);
  }
  for (std::size_t size = 0; size < 16; ++size) {
    files.emplace_back(whole)[base].second.resize(size);
  }
  files.emplace_back(whole)[base].second = std::string(16, '\xFF');
  return files;
}

Records with_random_changes(Records records, std::uint64_t seed) {
  std::mt19937_64 random(seed);
  for (auto changes = 1 + random() % 3; changes > 0; --changes) {
    auto& [type, payload] = records[random() % records.size()];
    if (random() % 4 == 0) type = static_cast<char>(1 + random() % 10);
    if (random() % 4 > 0) payload = forged_payload(payload, random);
    std::swap(records[random() % records.size()],
              records[random() % 3 == 0 ? random() % records.size() : 0]);
  }
  return records;
}

Result<KvSnapshot> read_as_snapshot(const Records& records) {
  SimDisk disk(1);
  disk.directory()->create(kName)->write(0, file_of(records));
  return found_on(disk);
}

TEST(a_file_without_one_of_its_first_records_is_no_snapshot) {
  const Records whole = records_in(disk_with_snapshot(5).contents().at(kName));
  CPPUNIT_ASSERT(read_as_snapshot(whole));
  for (const Records& records : with_bad_first_records(whole)) {
    CPPUNIT_ASSERT(!read_as_snapshot(records));
  }
}

TEST(a_forged_snapshot_is_refused_or_ends_with_its_last_entry) {
  const Records whole = records_in(disk_with_snapshot(5).contents().at(kName));
  for_each_seed(2000, [&](std::uint64_t seed) {
    const auto found = read_as_snapshot(with_random_changes(whole, seed));
    if (found) CPPUNIT_ASSERT_EQUAL(kLast.index, found->last_applied);
  });
}

#if RAFT_HAS_GUARD
Result<StoredSnapshot> read_as_backup(const Records& records) {
  const TemporaryDirectory directory;
  return read_backup(directory.write("backup", file_of(records)));
}

TEST(a_file_without_one_of_its_first_records_is_no_backup) {
  const Records whole = records_in(disk_with_snapshot(5).contents().at(kName));
  CPPUNIT_ASSERT(read_as_backup(whole));
  for (const Records& records : with_bad_first_records(whole)) {
    CPPUNIT_ASSERT(!read_as_backup(records));
  }
}

// The oldest one would be restored, without a word.
TEST(two_backups_in_one_file_are_refused) {
  const std::string bytes = disk_with_snapshot(5).contents().at(kName);
  const TemporaryDirectory directory;
  CPPUNIT_ASSERT(read_backup(directory.write("one", bytes)));
  const auto two = read_backup(directory.write("two", bytes + bytes));
  CPPUNIT_ASSERT(!two);
  const std::string reason = "has more data after a complete backup of " +
                             std::to_string(bytes.size()) + " bytes";
  CPPUNIT_ASSERT(two.error().message.contains(reason));
}

// Who counts backups need not read them all.
TEST(the_beginning_of_a_backup_names_its_last_entry) {
  const std::string bytes = disk_with_snapshot(5).contents().at(kName);
  const TemporaryDirectory directory;
  const std::string file =
      directory.write("backup", bytes.substr(0, bytes.size() - 1));

  const auto beginning = read_backup(file, false);

  CPPUNIT_ASSERT(!read_backup(file));
  CPPUNIT_ASSERT(beginning.value().last == kLast);
  CPPUNIT_ASSERT(!beginning->cluster_id.empty());
}

TEST(a_forged_backup_is_refused_or_has_all_that_it_needs) {
  const Records whole = records_in(disk_with_snapshot(5).contents().at(kName));
  for_each_seed(2000, [&](std::uint64_t seed) {
    const auto found = read_as_backup(with_random_changes(whole, seed));
    if (!found) return;
    CPPUNIT_ASSERT(!found->cluster_id.empty());
    CPPUNIT_ASSERT_EQUAL(found->last.index, found->snapshot.last_applied);
  });
}

// Whatever length the record claims, and however large the file is.
TEST(a_damaged_beginning_is_refused_before_the_rest_is_read) {
  const TemporaryDirectory directory;
  const std::string pipe = directory.file("backup");
  CPPUNIT_ASSERT_EQUAL(0, mkfifo(pipe.c_str(), 0600));
  std::signal(SIGPIPE, SIG_IGN);
  int mebibytes = 0;
  std::thread writer([&] {
    std::ofstream out(pipe);
    const std::string damage(1 << 20, '\3');
    while (mebibytes < 64 && (out << damage << std::flush)) ++mebibytes;
  });

  const bool is_refused = !read_backup(pipe);

  writer.join();
  CPPUNIT_ASSERT(is_refused);
  CPPUNIT_ASSERT(mebibytes < 4);
}
#endif

TEST(a_snapshot_of_another_cluster_or_entry_is_refused_D_16) {
  SimDisk disk = disk_with_snapshot(5);
  CPPUNIT_ASSERT(found_on(disk, owner_in("c", 2)));
  const auto other = found_on(disk, owner_in("d"));
  CPPUNIT_ASSERT(!other);
  CPPUNIT_ASSERT_EQUAL(
      "disk/" + kName + " is another snapshot: up to entry 105 of cluster c",
      other.error().message);
  CPPUNIT_ASSERT(!found_on(disk, owner_in("c"), {.index = 105, .term = 4}));
}

TEST(a_missing_snapshot_is_missed) {
  SimDisk disk = disk_with_snapshot(5);
  const auto found = found_on(disk, owner_in("c"), {.index = 104, .term = 3});
  CPPUNIT_ASSERT(!found);
  CPPUNIT_ASSERT_EQUAL(
      std::string("disk/00000000000000000104.snapshot is missing"),
      found.error().message);
}

// The node goes on with its log, and may try again.
TEST(a_full_disk_keeps_nothing_of_it_D_12) {
  const SimDisk whole = disk_with_snapshot(5);
  const std::size_t size = whole.contents().at(kName).size();
  for (std::size_t left = 0; left < size; ++left) {
    SimDisk disk(1);
    const auto directory = disk.directory();
    disk.set_bytes_left(left);
    const auto bytes =
        store_snapshot(*directory, owner_in("c"), kLast, snapshot_of(5));
    CPPUNIT_ASSERT_MESSAGE("The function reports success.", !bytes);
    CPPUNIT_ASSERT(!bytes.error().message.empty());
    CPPUNIT_ASSERT(disk.contents().empty());
    disk.set_bytes_left(2 * size);  // to allocate, and to write
    CPPUNIT_ASSERT(
        store_snapshot(*directory, owner_in("c"), kLast, snapshot_of(5)));
    ASSERT_EQUAL(whole.contents(), disk.contents());
  }
}

TEST(a_snapshot_that_is_given_up_leaves_nothing) {
  const std::atomic<bool> gives_up = true;
  SimDisk disk(1);

  const auto bytes = store_snapshot(
      *disk.directory(), owner_in("c"), kLast, snapshot_of(5), &gives_up);

  CPPUNIT_ASSERT_MESSAGE("The function reports success.", !bytes);
  CPPUNIT_ASSERT(disk.contents().empty());
}

TEST(a_crash_leaves_all_of_it_or_nothing_that_counts_C_14) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    bool is_done = false;
    for (std::uint64_t change = 1; !is_done; ++change) {
      SimDisk disk(seed);
      disk.crash_at(change);
      try {
        const auto directory = disk.directory();
        CPPUNIT_ASSERT(
            store_snapshot(*directory, owner_in("c"), kLast, snapshot_of(5)));
        is_done = true;
      } catch (const SimCrash&) {
      }
      disk.lose_power();
      const bool is_named = disk.contents().contains(kName);
      CPPUNIT_ASSERT_MESSAGE(
          "The power fails in the middle. A file has the snapshot's name "
          "afterwards, but it is not whole.",
          !is_named || found_on(disk).has_value());
    }
  }
}

// The node deletes its old log as soon as it hears of the success.
TEST(a_reported_snapshot_survives_a_power_failure_C_14) {
  const std::atomic<bool> gives_up = false;
  for (const int keys : {0, 5, 300}) {
    const KvSnapshot snapshot = snapshot_of(keys);
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      SimDisk disk(seed);
      CPPUNIT_ASSERT(store_snapshot(
          *disk.directory(), owner_in("c"), kLast, snapshot, &gives_up));
      disk.lose_power();
      const auto found = check_snapshot_file(*disk.directory(), kLast.index);
      CPPUNIT_ASSERT_MESSAGE(
          "The snapshot has " + std::to_string(keys) +
              " keys. After the power failure: " + complaint_of(found),
          found.has_value());
    }
  }
}

// Writes a snapshot beside a log and an `earlier` snapshot. The power fails at
// the disk's `change`, or after the call. True if the call has returned.
bool check_beside(EntryId earlier, std::uint64_t seed, std::uint64_t change) {
  const KvSnapshot snapshot = snapshot_of(1);
  SimDisk disk(seed);
  const auto directory = disk.directory();
  directory->create(kFirstFile);
  CPPUNIT_ASSERT(store_snapshot(*directory, owner_in("c"), earlier, snapshot));
  directory->create("taken.part");  // A crash has left it behind.
  directory->sync();
  const auto files = disk.contents();
  disk.crash_at(change);
  bool has_returned = false;
  try {
    CPPUNIT_ASSERT(store_snapshot(*directory, owner_in("c"), kLast, snapshot));
    has_returned = true;
  } catch (const SimCrash&) {
  }
  disk.lose_power();

  auto left = disk.contents();
  for (const std::string& name : {kFirstFile, snapshot_name(earlier.index)}) {
    CPPUNIT_ASSERT_MESSAGE("After a power failure, " + name + " is lost.",
                           left.contains(name) && left[name] == files.at(name));
  }
  if (has_returned || left.contains(kName)) {
    const auto found = found_on(disk);
    CPPUNIT_ASSERT_MESSAGE("After a power failure: " + complaint_of(found),
                           found.has_value());
  }
  return has_returned;
}

// The stored log depends on its snapshot until it is compacted again. That
// snapshot may even end with the same entry as the new one.
TEST(a_crash_costs_no_file_that_was_there_before_C_14) {
  for (const EntryId earlier : {EntryId{.index = 50, .term = 2}, kLast}) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
      std::uint64_t change = 1;
      BOUNDED_WHILE (!check_beside(earlier, seed, change)) ++change;
    }
  }
}

// A node that finds its snapshot damaged takes the same one again.
TEST(a_snapshot_replaces_a_damaged_file_of_its_name_C_15) {
  SimDisk disk = disk_with_snapshot(5);
  disk.flip_bit(kName, 200, 3);

  CPPUNIT_ASSERT(
      store_snapshot(*disk.directory(), owner_in("c"), kLast, snapshot_of(5)));

  disk.lose_power();
  const auto found = found_on(disk);
  CPPUNIT_ASSERT_MESSAGE("Afterwards: " + complaint_of(found),
                         found.has_value());
}

TEST(a_failed_attempt_leaves_the_other_files_as_they_are_D_12) {
  for (const bool is_full : {false, true}) {
    for (const Index index : {kLast.index, kLast.index + 1}) {
      SimDisk disk = disk_with_snapshot(5);
      const auto before = disk.contents();
      const std::atomic<bool> gives_up = !is_full;
      if (is_full) disk.set_bytes_left(0);

      std::ignore = store_snapshot(*disk.directory(),
                                   owner_in("c"),
                                   {index, kLast.term},
                                   snapshot_of(5),
                                   &gives_up);

      CPPUNIT_ASSERT_MESSAGE(
          std::string(is_full ? "The disk is full" : "The node gives up") +
              " during the snapshot up to entry " + std::to_string(index) +
              ". The files differ afterwards.",
          disk.contents() == before);
    }
  }
}

// A directory whose node gives up its snapshot just when a file is renamed.
class GivingUpAtRename : public Directory {
 public:
  explicit GivingUpAtRename(SimDisk& disk) : real_(disk.directory()) {}

  void rename(const std::string& from, const std::string& to) override {
    gives_up_ = true;
    real_->rename(from, to);
  }
  std::string path() const override { return real_->path(); }
  std::vector<std::string> list() override { return real_->list(); }
  std::unique_ptr<File> open(const std::string& name) override {
    return real_->open(name);
  }
  std::unique_ptr<File> create(const std::string& name) override {
    return real_->create(name);
  }
  void remove(const std::string& name) override { real_->remove(name); }
  void sync() override { real_->sync(); }

  const std::atomic<bool>* gives_up() const { return &gives_up_; }

 private:
  const std::unique_ptr<Directory> real_;
  std::atomic<bool> gives_up_ = false;
};

// Once the new file has replaced an earlier one, it is too late to remove it.
TEST(giving_up_late_leaves_one_of_the_two_files_C_14) {
  SimDisk disk = disk_with_snapshot(5);
  GivingUpAtRename directory(disk);

  // It may succeed or fail.
  std::ignore = store_snapshot(
      directory, owner_in("c"), kLast, snapshot_of(5), directory.gives_up());

  CPPUNIT_ASSERT_MESSAGE("No file has the snapshot's name.",
                         disk.contents().contains(kName));
}

TEST(chunks_of_any_size_add_up_to_the_file) {
  SimDisk disk = disk_with_snapshot(3);
  const std::string bytes = disk.contents().at(kName);
  const auto directory = disk.directory();
  for (std::size_t size = 1; size <= bytes.size() + 1; ++size) {
    std::string all;
    InstallSnapshot chunk{.last_included_index = kLast.index};
    BOUNDED_WHILE (!chunk.done) {
      chunk.offset = all.size();
      CPPUNIT_ASSERT(read_chunk(*directory, size, chunk));
      CPPUNIT_ASSERT(!chunk.data.empty());
      CPPUNIT_ASSERT(chunk.data.size() <= size);
      all += chunk.data;
    }
    CPPUNIT_ASSERT(bytes == all);
  }
  InstallSnapshot missing{.last_included_index = 104};
  CPPUNIT_ASSERT(!read_chunk(*directory, 100, missing));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, disk.contents().size());
}

}  // namespace raft::snapshot_file_test
