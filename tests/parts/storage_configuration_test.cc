// The members of a cluster are in its log (§6). The options of a node's first
// start found them, and no later options change them. Each file of the log, and
// each snapshot, says who was in the cluster where it begins.
#include <functional>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "disk/snapshot_file.h"
#include "tests/parts/configurations.h"
#include "tests/parts/disk_history.h"
#include "tests/parts/forged_record.h"
#include "tests/parts/former_files.h"
#include "tests/parts/stored_log.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::storage_configuration_test {

const LogOwner kOwner = {.cluster_id = "c", .id = 1, .founding = kFounding};

// As that of a node with --join.
const LogOwner kJoining = {.cluster_id = "c", .id = 1};

const LogOwner kOther = owner_in("c", 1, {1, 7});

// What a node finds that starts now.
struct Found {
  Index last_index = 0;
  EntryId base = {};
  Configuration as_of_base = {};
  Configuration latest = {};
  bool operator==(const Found&) const = default;
};

// Its options have changed, which does not matter.
Found found_on(SimDisk& disk) {
  const auto storage = must_open(disk, kOther);
  const RaftLog log = storage->take_state().log;
  const Found found{.last_index = log.last_index(),
                    .base = log.base(),
                    .as_of_base = log.configuration_at(log.base().index),
                    .latest = log.configuration()};
  if (found.base.index == 0) return found;
  const auto directory = disk.directory();
  CPPUNIT_ASSERT(found.as_of_base ==
                 read_configuration(*directory, kOther, found.base));
  return found;
}

void take_snapshot(Storage& storage,
                   EntryId last,
                   const Configuration& configuration) {
  CPPUNIT_ASSERT(write_snapshot(
      storage.directory(), kOwner, last, configuration, KvStore().snapshot()));
}

// The members change in entries 3 and 4. The log is compacted between the two,
// and after them.
const DiskHistory<Found> kHistory = {
    .open = [](SimDisk& disk) { return must_open(disk, kOwner); },
    .look = found_on,
    .before = {0, {}, kFounding, kFounding},
    .steps = {
        {.act =
             [](Storage& storage) {
               storage.append(HardState{1, 1}, batch(1, 1, 1));
             },
         .after = {1, {}, kFounding, kFounding}},
        {.act = [](Storage& storage) { storage.append({}, batch(2, 1, 1)); },
         .after = {2, {}, kFounding, kFounding}},
        {.act =
             [](Storage& storage) {
               storage.append({}, {entry_with(joint_at(3))});
             },
         .after = {3, {}, kFounding, joint_at(3)}},
        {.act =
             [](Storage& storage) {
               take_snapshot(storage, {2, 1}, kFounding);
               storage.compact({.base = {2, 1}, .configuration = kFounding},
                               {},
                               {entry_with(joint_at(3))});
             },
         .after = {3, {2, 1}, kFounding, joint_at(3)}},
        {.act =
             [](Storage& storage) {
               storage.append({}, {entry_with(new_at(4))});
             },
         .after = {4, {2, 1}, kFounding, new_at(4)}},
        {.act =
             [](Storage& storage) {
               take_snapshot(storage, {3, 1}, joint_at(3));
               storage.compact({.base = {3, 1}, .configuration = joint_at(3)},
                               {},
                               {entry_with(new_at(4))});
             },
         .after = {4, {3, 1}, joint_at(3), new_at(4)}},
        // The next leader has another entry there.
        {.act =
             [](Storage& storage) {
               storage.append(HardState{2, 1}, batch(4, 1, 2, 3900));
             },
         .after = {4, {3, 1}, joint_at(3), joint_at(3)}},
    }};

const LogOwner kFormerOwner = owner_in("local", 1, {1});

using Fixture = StorageFixture;

TEST(first_start_founds_the_cluster_and_later_options_do_not_count) {
  must_open(disk_, kOwner);
  for (const LogOwner& owner : {kOwner, kOther, kJoining}) {
    CPPUNIT_ASSERT(kFounding ==
                   must_open(disk_, owner)->take_state().log.configuration());
    CPPUNIT_ASSERT(is_checked(disk_, owner));
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, disk_.contents().size());
}

TEST(node_that_joins_has_no_members_until_its_log_says_so) {
  must_open(disk_, kJoining);
  const auto storage = must_open(disk_, kOwner);
  CPPUNIT_ASSERT(Configuration{} == storage->take_state().log.configuration());
  storage->append(HardState{1, 1}, batch(1, 2, 1));
  storage->append({}, {entry_with(joint_at(3))});
  CPPUNIT_ASSERT((Found{3, {}, {}, joint_at(3)}) == found_on(disk_));
}

TEST(crash_at_any_change_leaves_log_and_configuration_together_C_18) {
  for_each_seed(10, [](std::uint64_t seed) {
    SimDisk disk(seed);
    must_open(disk, kOwner);
    kHistory.crash_at_each_change(disk);
  });
}

// Two sets of members that have nothing in common, and the longest names.
TEST(largest_configuration_is_found_again) {
  Configuration largest{.index = 1};
  for (std::uint64_t i = 0; i < 2 * kNodesMax; ++i) {
    const std::string host(253, 'h');
    auto& set = i < kNodesMax ? largest.members : largest.new_members;
    set.push_back({.id = UINT64_MAX - i,
                   .client = host + ":10001",
                   .peer = host + ":10002"});
  }
  const auto storage = must_open(disk_, kOwner);
  storage->append(HardState{1, 1}, {entry_with(largest)});
  take_snapshot(*storage, {1, 1}, largest);
  storage->compact({.base = {1, 1}, .configuration = largest}, {}, {});
  CPPUNIT_ASSERT((Found{1, {1, 1}, largest, largest}) == found_on(disk_));
}

// As one that a newer program has written.
TEST(configuration_that_can_not_be_read_is_refused) {
  must_open(disk_, kOwner);
  const std::size_t end = end_of_records(disk_, kFirstFile);
  const SimDisk before = disk_;
  disk_.damage(
      kFirstFile,
      end,
      forged_record(
          {1, end}, static_cast<char>(RecordType::kConfiguration), "newer"));
  expect_part("holds a configuration, which this program does not know",
              refusal_of(disk_, kOwner));

  disk_ = before;
  Entry entry = entry_with(joint_at(1), 0);
  entry.command = "newer";
  std::string record;
  append_entry(record, {1, end}, entry);
  disk_.damage(kFirstFile, end, record);
  expect_part("holds an entry of type 2, which this program does not know",
              refusal_of(disk_, kOwner));
}

// With and without a snapshot. A crash in between changes nothing.
TEST(former_log_gets_its_members_and_keeps_them) {
  for (const SimDisk& former :
       {disk_with_former_log(), disk_with_former_snapshot()}) {
    SimDisk whole = former;
    const auto entries =
        entries_in(must_open(whole, kFormerOwner)->take_state().log);
    bool is_done = false;
    for (std::uint64_t change = 1; !is_done; ++change) {
      SimDisk disk = former;
      disk.crash_at(change);
      try {
        must_open(disk, kFormerOwner);
        is_done = true;
      } catch (const SimCrash&) {
      }
      disk.lose_power();
      if (!is_done) must_open(disk, kFormerOwner);

      const auto storage = must_open(disk, owner_in("local", 1, {1, 2, 3}));
      const RaftLog log = storage->take_state().log;
      CPPUNIT_ASSERT(kFormerOwner.founding == log.configuration());
      CPPUNIT_ASSERT(entries == entries_in(log));
    }
  }
}

TEST(former_log_is_refused_to_other_members_until_it_has_its_own) {
  SimDisk disk = disk_with_former_snapshot();
  const LogOwner other = owner_in("local", 1, {1, 2, 3});
  expect_part(
      "belongs to a cluster with members {1}, but this is a cluster "
      "with members {1, 2, 3}; nothing was changed",
      refusal_of(disk, other));
  must_open(disk, kFormerOwner);
  CPPUNIT_ASSERT_EQUAL(std::string(), refusal_of(disk, other));
}

TEST(former_snapshot_is_of_the_founding_members) {
  SimDisk disk = disk_with_former_snapshot();
  const auto directory = disk.directory();
  CPPUNIT_ASSERT(read_snapshot(*directory, kFormerOwner, {5, 1}));
  CPPUNIT_ASSERT(kFormerOwner.founding ==
                 read_configuration(*directory, kFormerOwner, {5, 1}));
}

// By the first program whose members could change. Node 2 had joined when the
// snapshot was taken, and left in the entries 6 and 7.
TEST(stored_configurations_are_read_as_they_were_written) {
  SimDisk disk =
      former_disk({{kSecondFile, "stage8_membership.log"},
                   {snapshot_name(5), "stage8_membership.snapshot"}});
  const std::vector<NodeAddress> both = {
      {1, "127.0.0.1:21301", "127.0.0.1:21401"},
      {2, "127.0.0.1:21302", "127.0.0.1:21402"}};
  const Configuration joined{.index = 4, .members = both};
  const Configuration joint{
      .index = 6, .members = both, .new_members = {both[0]}};
  const Configuration left{.index = 7, .members = {both[0]}};

  const RaftLog log = must_open(disk, kFormerOwner)->take_state().log;

  CPPUNIT_ASSERT(joined == log.configuration_at(5));
  CPPUNIT_ASSERT(joint == log.configuration_at(6));
  CPPUNIT_ASSERT(left == log.configuration_at(7));
  CPPUNIT_ASSERT(log.command_at(8).ends_with("3:put,1:k,1:w,"));
  const auto directory = disk.directory();
  const auto snapshot = read_snapshot(*directory, kFormerOwner, log.base());
  CPPUNIT_ASSERT(snapshot.has_value());
  CPPUNIT_ASSERT(snapshot->values.find("name") == "Ada");
  CPPUNIT_ASSERT(joined ==
                 read_configuration(*directory, kFormerOwner, log.base()));
}

}  // namespace raft::storage_configuration_test
