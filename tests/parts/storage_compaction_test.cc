// The durable log begins anew behind a snapshot (§7): both change together,
// whatever happens to the disk, and what they replace goes.
#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "common/journal/last_file.h"
#include "disk/snapshot_file.h"
#include "tests/parts/disk_history.h"
#include "tests/parts/stored_log.h"
#include "tests/parts/stored_snapshot.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::storage_compaction_test {

constexpr std::uint64_t kFileBytes = 2048;
const LogOwner kOwner = owner_in("c");

// All that a node must find again.
struct Stored {
  HardState hard_state = {};
  EntryId base = {};
  std::vector<Entry> entries = {};  // all behind the base
  bool operator==(const Stored&) const = default;
};

// What the store holds after an entry: its index, and a large value.
KvSnapshot snapshot_at(EntryId last) {
  KvStore store;
  store.apply({.key = "index", .value = std::to_string(last.index)},
              last.index,
              last.term);
  store.apply(
      {.key = "large", .value = std::string(1500, 'v')}, last.index, last.term);
  return store.snapshot();
}

// The file of that, as a leader sends it.
std::string file_of_snapshot(EntryId last) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  CPPUNIT_ASSERT(store_snapshot(*directory, kOwner, last, snapshot_at(last)));
  return disk.contents().at(snapshot_name(last.index));
}

void take_snapshot(Storage& storage, EntryId last) {
  CPPUNIT_ASSERT(
      store_snapshot(storage.directory(), kOwner, last, snapshot_at(last)));
}

void receive_snapshot(Storage& storage, EntryId last) {
  constexpr std::size_t kChunkBytes = 700;
  const std::string file = file_of_snapshot(last);
  for (std::size_t at = 0; at < file.size(); at += kChunkBytes) {
    storage.store({.last = last,
                   .offset = at,
                   .data = file.substr(at, kChunkBytes),
                   .done = at + kChunkBytes >= file.size()});
  }
}

// As a server starts, if its snapshot loads.
std::unique_ptr<Storage> open_log(SimDisk& disk) {
  auto storage = must_open(disk, kOwner, kFileBytes);
  storage->remove_obsolete_files();
  return storage;
}

// What a node finds that starts now. The snapshot is the one that belongs to
// the log.
Stored found_in(Storage& storage) {
  const PersistentState state = storage.take_state();
  const Stored found{.hard_state = state.hard_state,
                     .base = state.log.base(),
                     .entries = entries_in(state.log)};
  if (found.base.index == 0) return found;
  const auto snapshot = read_snapshot(storage.directory(), kOwner, found.base);
  CPPUNIT_ASSERT_MESSAGE(snapshot ? "" : snapshot.error().message,
                         snapshot.has_value());
  CPPUNIT_ASSERT(snapshot->values.find("index") ==
                 std::to_string(found.base.index));
  return found;
}

std::vector<std::string> names_on(const SimDisk& disk) {
  std::vector<std::string> names;
  for (const auto& [name, bytes] : disk.contents()) names.push_back(name);
  return names;
}

// A disk on which the log begins after entry 4, with two files.
SimDisk compacted_disk() {
  SimDisk disk(1);
  const auto storage = open_log(disk);
  storage->append(HardState{2, 1}, batch(1, 6, 2));
  take_snapshot(*storage, {4, 2});
  storage->compact({.base = {4, 2}}, {}, batch(5, 2, 2));
  storage->append({}, batch(7, 1, 2, 1900));
  storage->write_marker();
  return disk;
}

// The file that compacted_disk() has deleted.
std::string older_log() {
  SimDisk disk(1);
  open_log(disk)->append(HardState{2, 1}, batch(1, 6, 2));
  return disk.contents().at(kFirstFile);
}

const Stored kCompacted = {.hard_state = {2, 1}, .base = {4, 2}, .entries = [] {
                             auto entries = batch(5, 2, 2);
                             entries.push_back(batch(7, 1, 2, 1900).front());
                             return entries;
                           }()};

using History = DiskHistory<Stored>;

// A log that grows and is compacted: behind an own snapshot, then behind the
// leader's, which replaces all of it, and behind an own one again.
std::vector<History::Step> history() {
  std::vector<History::Step> steps;
  Stored now{.hard_state = {2, 1}};
  const auto append = [&](const std::vector<Entry>& entries) {
    for (const Entry& entry : entries) {
      now.entries.push_back(entry);
      steps.push_back(
          {.act = [entry](Storage& storage) { storage.append({}, {entry}); },
           .after = now});
    }
  };
  const auto compact = [&](EntryId base, const auto& store_snapshot) {
    now.base = base;
    now.hard_state.current_term = base.term;
    std::erase_if(now.entries, [&](const Entry& entry) {
      return entry.index <= base.index;
    });
    steps.push_back({.act =
                         [now, store_snapshot](Storage& storage) {
                           store_snapshot(storage, now.base);
                           storage.compact(
                               {.base = now.base}, now.hard_state, now.entries);
                         },
                     .after = now});
  };
  steps.push_back({.act =
                       [](Storage& storage) {
                         storage.append(HardState{2, 1}, {});
                       },
                   .after = now});
  append(batch(1, 5, 2, 600));
  compact({3, 2}, take_snapshot);
  append(batch(6, 2, 2, 1200));
  compact({20, 4}, receive_snapshot);
  append(batch(21, 2, 4));
  compact({21, 4}, take_snapshot);
  append(batch(23, 1, 4));
  return steps;
}

const History kHistory = {
    .open = open_log,
    .look = [](SimDisk& disk) { return found_in(*open_log(disk)); },
    .steps = history()};

using Fixture = StorageFixture;

TEST(the_log_begins_behind_the_snapshot_7) {
  SimDisk disk = compacted_disk();
  disk.lose_power();
  ASSERT_EQUAL(kCompacted, found_in(*open_log(disk)));
}

TEST(what_the_snapshot_replaces_is_deleted_7) {
  const auto storage = open_log(disk_);
  storage->append(HardState{2, 1}, batch(1, 10, 2, 500));
  take_snapshot(*storage, {4, 2});
  storage->compact({.base = {4, 2}}, {}, batch(5, 6, 2, 500));
  take_snapshot(*storage, {10, 2});
  storage->compact({.base = {10, 2}}, {}, {});
  ASSERT_EQUAL((std::vector<std::string>{"00000000000000000010.snapshot",
                                         "00000004.log"}),
               names_on(disk_));
  CPPUNIT_ASSERT_EQUAL(std::size_t{kFileBytes},
                       disk_.contents().at("00000004.log").size());
}

TEST(snapshots_that_followers_are_getting_stay_C_13) {
  const auto storage = open_log(disk_);
  storage->append(HardState{2, 1}, batch(1, 10, 2));
  for (const Index index : {4, 6, 8}) {
    take_snapshot(*storage, {index, 2});
    storage->compact({.base = {index, 2}, .snapshots_in_use = {4}},
                     {},
                     batch(index + 1, static_cast<int>(10 - index), 2));
  }
  CPPUNIT_ASSERT_EQUAL(std::string("00000000000000000004.snapshot"),
                       names_on(disk_).at(0));
  CPPUNIT_ASSERT_EQUAL(std::string("00000000000000000008.snapshot"),
                       names_on(disk_).at(1));
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, names_on(disk_).size());
  storage->compact({.base = {8, 2}}, {}, batch(9, 2, 2));
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, names_on(disk_).size());
}

// It is written while the log is compacted behind an older one.
TEST(a_newer_snapshot_stays_until_a_restart_C_14) {
  const auto storage = open_log(disk_);
  storage->append(HardState{2, 1}, batch(1, 10, 2));
  take_snapshot(*storage, {4, 2});
  take_snapshot(*storage, {8, 2});
  storage->store({.last = {20, 3}, .data = "the first chunk"});
  storage->compact({.base = {4, 2}}, {}, batch(5, 6, 2));
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, names_on(disk_).size());

  const Stored found = found_in(*open_log(disk_));

  CPPUNIT_ASSERT((EntryId{4, 2}) == found.base);
  CPPUNIT_ASSERT(batch(5, 6, 2) == found.entries);
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, names_on(disk_).size());
}

// Also when another one has begun before it.
TEST(a_received_snapshot_is_that_of_the_leader_C_03) {
  const auto storage = open_log(disk_);
  storage->store({.last = {15, 2}, .data = std::string(5000, 'x')});
  receive_snapshot(*storage, {20, 3});
  storage->compact({.base = {20, 3}}, HardState{3, 1}, {});
  CPPUNIT_ASSERT_EQUAL(file_of_snapshot({20, 3}),
                       disk_.contents().at(snapshot_name(20)));
  disk_.lose_power();
  const Stored expected{.hard_state = {3, 1}, .base = {20, 3}};
  CPPUNIT_ASSERT(expected == found_in(*open_log(disk_)));
}

// The follower goes on, and gets the snapshot when there is room again.
TEST(a_snapshot_without_room_costs_no_node_D_12) {
  const auto storage = open_log(disk_);
  const std::string chunk(5000, 'x');
  storage->store({.last = {20, 3}, .data = chunk});
  disk_.set_bytes_left(2 * chunk.size() - 1);  // to allocate, and to write

  storage->store({.last = {20, 3}, .offset = 5000, .data = chunk});
  storage->store({.last = {20, 3}, .offset = 10000, .data = "y", .done = true});

  storage->append(HardState{2, 1}, batch(1, 2, 2));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, names_on(disk_).size());
  disk_.set_bytes_left(UINT64_MAX);
  receive_snapshot(*storage, {20, 3});
  CPPUNIT_ASSERT_EQUAL(file_of_snapshot({20, 3}),
                       disk_.contents().at(snapshot_name(20)));
}

TEST(a_crash_at_any_change_leaves_the_old_pair_or_the_new_C_08_C_14) {
  for_each_seed(10, [](std::uint64_t seed) {
    kHistory.crash_at_each_change(SimDisk(seed));
  });
}

void check_compaction(HardState before, HardState after, int entries) {
  const Stored old{.hard_state = before};
  const Stored compacted{
      .hard_state = after, .base = {4, 2}, .entries = batch(5, entries, 2)};
  const auto compact = [&](Storage& storage) {
    take_snapshot(storage, compacted.base);
    storage.compact({.base = compacted.base}, after, compacted.entries);
  };
  History changes = kHistory;
  changes.steps = {
      {.act = [&](Storage& storage) { storage.append(before, {}); },
       .after = old},
      {.act = compact, .after = compacted}};

  SimDisk disk(1);
  changes.run_from(disk, 0);

  ASSERT_EQUAL(after, found_in(*open_log(disk)).hard_state);
  changes.crash_at_each_change(SimDisk(1));
}

// A node that lost its vote could vote twice in one term (§5.2).
TEST(a_compaction_stores_any_change_of_the_term_or_the_vote_fig_2) {
  for (const int entries : {0, 2}) {
    check_compaction({2, kNoNode}, {2, 3}, entries);
    check_compaction({2, 1}, {3, kNoNode}, entries);
    check_compaction({2, 1}, {3, 2}, entries);
  }
}

// The first process may have died alone: then the next one finds in the page
// cache what no disk has.
TEST(a_second_crash_while_recovering_changes_nothing_C_14) {
  for_each_seed(3, [](std::uint64_t seed) {
    bool is_done = false;
    for (std::uint64_t change = 1; !is_done; ++change) {
      bool is_recovered = false;
      for (std::uint64_t again = 1; !is_recovered; ++again) {
        SimDisk disk(seed);
        disk.crash_at(change);
        const std::size_t step = kHistory.run_from(disk, 0);
        is_done = step == kHistory.steps.size();
        disk.stop_process();
        disk.crash_at(again);
        try {
          open_log(disk);
          is_recovered = true;
        } catch (const SimCrash&) {
        }
        disk.lose_power();
        kHistory.check_found(disk, step);
      }
    }
  });
}

TEST(a_missing_snapshot_is_missed_C_14) {
  SimDisk disk = compacted_disk();
  disk.remove(snapshot_name(4));
  expect_part(
      "the data directory disk lacks 00000000000000000004.snapshot, which "
      "its log depends on; nothing was changed",
      refusal_of(disk, kOwner));
}

// Each time that it starts.
TEST(a_damaged_snapshot_is_refused_C_15) {
  SimDisk disk = compacted_disk();
  disk.flip_bit(snapshot_name(4), 200, 3);
  open_log(disk);
  const auto before = disk.contents();
  const auto storage = open_log(disk);
  const auto snapshot = read_snapshot(storage->directory(), kOwner, {4, 2});
  CPPUNIT_ASSERT(!snapshot);
  expect_part("disk/00000000000000000004.snapshot is damaged at offset ",
              snapshot.error().message);
  CPPUNIT_ASSERT(before == disk.contents());
}

// A crash may leave an older snapshot with its log, or a newer snapshot. Either
// can save the data.
TEST(nothing_is_deleted_beside_a_damaged_snapshot_C_15) {
  for (const bool is_emptied : {false, true}) {
    SimDisk disk = compacted_disk();
    take_snapshot(*open_log(disk), {6, 2});
    disk.directory()->open(kFirstFile)->write(0, older_log());
    disk.flip_bit(snapshot_name(4), 200, 3);
    if (is_emptied) disk.directory()->create(snapshot_name(4));
    const std::vector<std::string> before = names_on(disk);

    must_open(disk, kOwner, kFileBytes);

    CPPUNIT_ASSERT_EQUAL(std::size_t{5}, before.size());
    CPPUNIT_ASSERT(before == names_on(disk));
  }
}

TEST(a_missing_or_damaged_log_file_is_found_D_02) {
  const SimDisk disk = compacted_disk();
  const std::vector<std::string> names = names_on(disk);
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, names.size());
  for (const std::string& name : {names[1], names[2]}) {
    const std::size_t end = end_of_records(disk, name);
    for (std::size_t offset = 0; offset < end - marker_bytes(); ++offset) {
      SimDisk damaged = disk;
      damaged.flip_bit(name, offset, 3);
      expect_part("disk/" + name + " at offset " +
                      std::to_string(start_of_record(disk, name, offset)),
                  refusal_of(damaged, kOwner));
    }
  }
  SimDisk first_missing = disk;
  first_missing.remove(names[1]);
  expect_part("disk/" + names[1] + " is missing",
              refusal_of(first_missing, kOwner));
  SimDisk all_missing = disk;
  all_missing.remove(names[1]);
  all_missing.remove(names[2]);
  expect_part(names[2] + " is missing", refusal_of(all_missing, kOwner));
  all_missing.lose_note();
  expect_part("disk/lock", refusal_of(all_missing, kOwner));
  note_creation(*all_missing.directory());
  expect_part("has a snapshot, but no log", refusal_of(all_missing, kOwner));
}

// Their first records do not say where the log begins. Of the files that a
// compaction deletes, a loss of power leaves any.
TEST(files_that_an_older_program_began_are_replaced_too) {
  std::string records;
  append_record(
      records, {.file = 1}, RecordType::kIdentity, identity_of(kOwner));
  append_marker(records, {.file = 1}, {});
  append_hard_state(records, {.file = 1}, {2, 1});
  for (const Entry& entry : batch(1, 6, 2)) {
    append_entry(records, {.file = 1}, entry);
  }
  disk_.directory()->open(kFirstFile)->write(0, records);
  const auto storage = open_log(disk_);
  CPPUNIT_ASSERT(batch(1, 6, 2) == found_in(*storage).entries);
  take_snapshot(*storage, {4, 2});
  const SimDisk before = disk_;
  storage->compact({.base = {4, 2}}, {}, batch(5, 2, 2));

  for (const std::string& name : {kFirstFile, kSecondFile}) {
    SimDisk left = disk_;
    left.directory()->open(name)->write(0, before.contents().at(name));
    const Stored found = found_in(*open_log(left));
    CPPUNIT_ASSERT((EntryId{4, 2}) == found.base);
    CPPUNIT_ASSERT(batch(5, 2, 2) == found.entries);
    CPPUNIT_ASSERT_EQUAL(std::size_t{2}, left.contents().size());
  }
}

}  // namespace raft::storage_compaction_test
