// The last disk of a cluster is damaged. What can be read there is saved, and
// the log output says what is missing.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "common/netstrings.h"
#include "extras/disk/data_directory_salvage.h"
#include "tests/parts/captured_log.h"
#include "tests/parts/stored_log.h"
#include "tests/parts/stored_snapshot.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::salvage_test {

constexpr int kKeys = 1000;
constexpr std::size_t kSector = 512;

Entry put(int key) {
  return {.term = 1,
          .index = static_cast<Index>(key),
          .command = encode({.key = "k" + std::to_string(key),
                             .value = std::string(200, 'v'),
                             .client_id = "client",
                             .serial = static_cast<std::uint64_t>(key)})};
}

std::vector<Entry> put_all(int first, int last) {
  std::vector<Entry> entries;
  for (int key = first; key <= last; ++key) entries.push_back(put(key));
  return entries;
}

// The data directory of a node that has stopped.
struct Fixture : Test {
  // Stores kKeys puts: the first `keys` in a snapshot, and the others in the
  // log.
  void write(int keys) {
    if (keys > 0) {
      const EntryId last = take_snapshot(keys);
      Storage::found(std::make_unique<PosixDirectory>(path_), kOwner, last, 7);
    }
    open()->append(HardState{.current_term = 1}, put_all(keys + 1, kKeys));
  }

  std::unique_ptr<Storage> open() const {
    auto storage =
        Storage::open(std::make_unique<PosixDirectory>(path_), kOwner);
    CPPUNIT_ASSERT(storage);
    return std::move(*storage);
  }

  // Stores a snapshot of the first `keys` puts, and returns its last entry.
  EntryId take_snapshot(int keys) const {
    KvStore store;
    for (const Entry& entry : put_all(1, keys)) {
      store.apply(*decode(entry.command), entry.index, 1);
    }
    const EntryId last{.index = put(keys).index, .term = 1};
    PosixDirectory directory(path_);
    CPPUNIT_ASSERT(store_snapshot(directory, kOwner, last, store.snapshot()));
    return last;
  }

  // A second log file begins after a snapshot of the first `keys`, and repeats
  // the entries up to `last`. The node crashed before it deleted the first one.
  void crash_in_compaction(int keys, int last) const {
    const std::string first = text_of_file(path_ + "/" + kFirstFile);
    const EntryId base = take_snapshot(keys);
    open()->compact({.base = base}, {}, put_all(keys + 1, last));
    directory_.write("node-1/" + kFirstFile, first);
  }

  // Discards the log output first, because the test's own writes may have
  // logged that the real disk is slow.
  auto clear_output_and_salvage() {
    log_.take();
    return salvage(path_);
  }

  void expect_all_keys() {
    const auto found = clear_output_and_salvage();
    CPPUNIT_ASSERT_EQUAL(std::string("none"), complaint_of(found));
    CPPUNIT_ASSERT_EQUAL(Index{kKeys}, found->last.index);
    CPPUNIT_ASSERT_EQUAL(std::size_t{kKeys}, found->snapshot.values.size());
    CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());
  }

  // Zeroes one sector of the file. `part` says where: 0 is the start of its
  // records, and 1 their end.
  void damage(const std::string& name, double part) const {
    const std::string file = path_ + "/" + name;
    std::string bytes = text_of_file(file);
    const std::size_t used = bytes.find_last_not_of('\0');
    const auto at = static_cast<std::size_t>(static_cast<double>(used) * part);
    std::fill_n(
        bytes.begin() + static_cast<std::ptrdiff_t>(at / kSector * kSector),
        kSector,
        '\0');
    directory_.write("node-1/" + name, bytes);
  }

  static const inline LogOwner kOwner = owner_in("c");
  const TemporaryDirectory directory_;
  const std::string path_ = directory_.file("node-1");
  CapturedLog log_;
};

TEST(whole_directory_gives_all_and_is_as_it_was) {
  for (const int in_snapshot : {0, 600}) {
    write(in_snapshot);
    const auto files = [&] {
      std::string all;
      for (const auto& file : std::filesystem::directory_iterator(path_)) {
        all += file.path().string() + text_of_file(file.path());
      }
      return all;
    };
    const std::string before = files();

    const auto found = clear_output_and_salvage();

    CPPUNIT_ASSERT_MESSAGE(found ? "" : found.error().message, found);
    CPPUNIT_ASSERT_EQUAL(std::string("c"), found->cluster_id);
    CPPUNIT_ASSERT_EQUAL(Index{kKeys}, found->last.index);
    CPPUNIT_ASSERT_EQUAL(std::size_t{kKeys}, found->snapshot.values.size());
    CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());
    CPPUNIT_ASSERT(before == files());
    std::filesystem::remove_all(path_);
  }
}

// A later leader has replaced the last three entries by one (§5.3). The file
// still has their records.
TEST(entries_that_were_replaced_are_not_restored) {
  write(0);
  const Entry other{.term = 2,
                    .index = kKeys - 2,
                    .command = encode({.key = "other", .value = "v"})};
  open()->append(HardState{.current_term = 2}, {other});

  auto found = salvage(path_);

  CPPUNIT_ASSERT((found->last == EntryId{.index = kKeys - 2, .term = 2}));
  KvStore store;
  store.restore(std::move(found->snapshot));
  CPPUNIT_ASSERT(store.get("other") == "v");
  CPPUNIT_ASSERT(store.get("k997"));
  for (const char* key : {"k998", "k999", "k1000"}) {
    CPPUNIT_ASSERT(!store.get(key));
  }
}

// After a crash during a compaction, the new log file repeats only entries 601
// to 700. Unlike an entry of another term, a repeated entry deletes nothing
// after it.
TEST(new_log_file_that_was_cut_short_costs_no_entry_of_the_old_one) {
  write(0);

  crash_in_compaction(600, 700);

  expect_all_keys();
}

TEST(new_log_file_makes_up_for_a_bad_sector_of_the_old_one) {
  write(0);
  crash_in_compaction(600, kKeys);

  damage(kFirstFile, 0.8);

  expect_all_keys();
}

// A salvage prefers the snapshot after which the log begins. A later snapshot
// may hold entries that were never committed, and were replaced.
TEST(of_several_snapshots_the_one_before_the_log_counts) {
  write(600);
  take_snapshot(300);
  {
    KvStore store;
    store.apply({.key = "replaced", .value = "v"}, 900, 1);
    PosixDirectory directory(path_);
    CPPUNIT_ASSERT(store_snapshot(
        directory, kOwner, {.index = 900, .term = 1}, store.snapshot()));
  }

  expect_all_keys();
}

// The node crashed before it deleted what the damaged snapshot replaces.
TEST(an_older_snapshot_with_its_log_replaces_a_damaged_one) {
  for (const int older : {0, 300}) {
    std::filesystem::remove_all(path_);
    write(older);
    const std::string before =
        directory_.file("before-" + std::to_string(older));
    std::filesystem::copy(path_, before);
    const EntryId base = take_snapshot(600);
    open()->compact({.base = base}, {}, put_all(601, kKeys));
    std::filesystem::copy(before,
                          path_,
                          std::filesystem::copy_options::skip_existing |
                              std::filesystem::copy_options::recursive);
    damage(snapshot_name(600), 0.5);
    expect_all_keys();
  }
}

TEST(a_newer_snapshot_replaces_a_damaged_one) {
  write(600);
  take_snapshot(900);
  damage(snapshot_name(600), 0.5);
  expect_all_keys();
}

// The newer snapshot was a stale backup, with uncommitted entries that a later
// leader has replaced.
TEST(a_snapshot_that_was_overruled_replaces_no_damaged_or_missing_one) {
  write(600);
  take_snapshot(kKeys + 50);
  Entry later = put(kKeys);
  later.term = 2;
  open()->append(HardState{.current_term = 2}, {later});
  const std::string uncommitted = "k" + std::to_string(kKeys + 1);

  damage(snapshot_name(600), 0.5);
  CPPUNIT_ASSERT(!salvage(path_).value().snapshot.values.find(uncommitted));
  std::filesystem::remove(path_ + "/" + snapshot_name(600));
  CPPUNIT_ASSERT(!salvage(path_).value().snapshot.values.find(uncommitted));
}

TEST(an_older_snapshot_without_its_log_fills_the_gaps_of_a_damaged_one) {
  write(600);
  take_snapshot(300);
  damage(snapshot_name(600), 0.01);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT(found.value().snapshot.values.find("k1"));
  CPPUNIT_ASSERT(found->snapshot.values.find("k1000"));
  expect_part("Missing: keys of " + snapshot_name(600), log_.take());
}

TEST(without_a_log_the_newest_snapshot_counts_and_names_the_cluster) {
  for (const int keys : {300, 900, 600}) take_snapshot(keys);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT_EQUAL(std::string("c"), found.value().cluster_id);
  CPPUNIT_ASSERT_EQUAL(Index{900}, found->last.index);
  CPPUNIT_ASSERT_EQUAL(std::size_t{900}, found->snapshot.values.size());
  expect_part("no readable log, so all writes after " + snapshot_name(900),
              log_.take());
}

TEST(entry_without_a_command_is_not_reported_as_missing) {
  write(0);
  open()->append({},
                 {{.term = 1, .index = kKeys + 1, .type = EntryType::kNoOp}});

  const auto found = clear_output_and_salvage();

  CPPUNIT_ASSERT_EQUAL(Index{kKeys + 1}, found.value().last.index);
  CPPUNIT_ASSERT_EQUAL(std::string(), log_.take());
}

TEST(command_of_a_newer_program_is_reported_and_later_writes_are_kept) {
  write(0);
  const Entry unknown{.term = 1,
                      .index = kKeys + 1,
                      .command = join_netstrings({"rename", "k1", "k0"})};
  open()->append({}, {unknown, put(kKeys + 2)});

  const auto found = salvage(path_);

  CPPUNIT_ASSERT_EQUAL(std::size_t{kKeys + 1},
                       found.value().snapshot.values.size());
  expect_part("Missing: a write by a newer program.", log_.take());
}

// The salvage keeps all writes outside the bad sector, also those after it.
TEST(bad_sector_of_the_log_costs_the_writes_there) {
  write(0);
  damage("00000001.log", 0.5);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT(found->snapshot.values.size() >= kKeys - 4);
  expect_part("Missing: entries ", log_.take());
  damage("00000001.log", 0);  // this sector also names the log's owner
  CPPUNIT_ASSERT(salvage(path_)->snapshot.values.size() >= kKeys - 8);
}

TEST(truncated_log_gives_its_first_entries_and_a_warning) {
  write(0);
  std::filesystem::resize_file(path_ + "/" + kFirstFile, 8192);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT(found.value().snapshot.values.find("k1"));
  expect_part(kFirstFile + " was truncated to 8192 bytes", log_.take());
}

TEST(damaged_last_entry_gives_the_others_and_a_warning) {
  write(0);
  std::string bytes = text_of_file(path_ + "/" + kFirstFile);
  bytes.at(bytes.rfind("vvv")) = 'x';
  directory_.write("node-1/" + kFirstFile, bytes);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT_EQUAL(Index{kKeys - 1}, found.value().last.index);
  expect_part("the latest writes may be missing", log_.take());
}

// No entry follows the missing snapshot, so no gap between two entries shows
// the loss.
TEST(an_older_snapshot_in_place_of_a_missing_one_gives_a_warning) {
  write(kKeys);
  take_snapshot(300);
  std::filesystem::remove(path_ + "/" + snapshot_name(kKeys));

  const auto found = salvage(path_);

  CPPUNIT_ASSERT_EQUAL(Index{300}, found.value().last.index);
  expect_part("Missing: " + snapshot_name(kKeys), log_.take());
}

TEST(bad_sector_of_the_snapshot_costs_one_part_of_it) {
  write(900);
  damage("00000000000000000900.snapshot", 0.75);

  const auto found = salvage(path_);

  CPPUNIT_ASSERT(found->snapshot.values.size() >= kKeys - 400);
  expect_part("Missing: keys of 0", log_.take());
}

TEST(directory_in_use_and_one_without_a_node_are_refused) {
  write(0);
  {
    const PosixDirectory used(path_);
    expect_part("Stop it first", salvage(path_).error().message);
  }
  expect_part("has no readable node data",
              salvage(directory_.path()).error().message);
}

}  // namespace raft::salvage_test
