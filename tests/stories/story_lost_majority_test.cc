// The way back after a disaster: two of three machines are lost for good. What
// the last one has on its disk begins a new cluster (§7).
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/stories/operated_nodes.h"
#include "tests/support/test.h"

namespace raft::story_lost_majority_test {

constexpr int kWrites = 20;

std::string key(int number) {
  return "k" + std::to_string(number);
}

struct Fixture : Test {
  void put(int first) {
    for (int i = first; i < first + kWrites; ++i) nodes_.put(key(i), "v");
    // After this read, node 1 is certain to have applied all of the puts.
    nodes_.expect_at(1, key(first + kWrites - 1), "v");
  }

  // A node may apply a put before its own disk has it. But once node 3 is dead,
  // a further put needs node 1's disk, which then has all earlier ones too.
  void kill_all_after_node_1_has_stored_the_puts() {
    nodes_.kill(3);
    nodes_.put("last", "v");
    for (int id = 1; id <= 2; ++id) nodes_.kill(id);
  }

  OperatedNodes nodes_{RAFT_STAGE};
};

// The test follows "Lose a majority" in docs/operating.md, after a power cut.
// Node 1's last snapshot lacks half of the writes.
TEST(all_writes_on_the_last_disk_are_in_the_new_cluster) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  put(0);
  nodes_.save(1, "last-night");
  put(kWrites);
  kill_all_after_node_1_has_stored_the_puts();
  nodes_.start(1, "data");

  const std::string backup = nodes_.save(1, "backup", {"--stale"});
  nodes_.stop_all();
  nodes_.name("restored");
  for (int id = 1; id <= 3; ++id) {
    nodes_.start(id, "new", {"--restore", backup});
  }

  for (int i = 0; i < 2 * kWrites; ++i) nodes_.expect_at(2, key(i), "v");
  nodes_.stop_all();
}

// Machines 2 and 3 had no power, and were given up. They start by themselves,
// and clients still know their addresses.
TEST(old_majority_that_comes_back_takes_no_write) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  put(0);
  for (int id = 1; id <= 3; ++id) nodes_.kill(id);
  nodes_.start(1, "data");
  const std::string backup = nodes_.save(1, "backup", {"--stale"});
  nodes_.stop(1);
  nodes_.name("restored", 1);
  nodes_.start(1, "new", {"--restore", backup});
  nodes_.put("after", "v");

  nodes_.name("first");
  for (int id = 2; id <= 3; ++id) nodes_.start(id, "data");
  for (int i = 0; i < kWrites; ++i) nodes_.put_at_last(key(i), "new");

  for (int id = 2; id <= 3; ++id) {
    nodes_.expect_end(id,
                      {"cluster restored, which was restored from a backup "
                       "of first"});
  }
  for (int i = 0; i < kWrites; ++i) nodes_.expect_at(1, key(i), "new");
  nodes_.stop_all();
}

// Machine 1 is lent for a fire drill, while node 3 lags behind the backup. Then
// the others lose power.
TEST(backup_that_is_only_tried_stops_nobody) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  put(0);
  nodes_.expect_at(3, key(0), "v");
  nodes_.stop(3);
  put(kWrites);
  nodes_.start_deaf(3, "data");
  const std::string backup = nodes_.save(1, "backup");
  nodes_.stop(1);
  nodes_.name("drill", 1);
  nodes_.start(1, "new", {"--restore", backup});
  nodes_.expect_at(1, key(0), "v");

  nodes_.name("first");
  for (int id = 2; id <= 3; ++id) nodes_.kill(id);
  for (int id = 2; id <= 3; ++id) nodes_.start(id, "data");

  nodes_.expect_at(2, key(0), "v");
  nodes_.stop_all();
}

// Nodes 2 and 3 have lost their disks, have begun anew, and had elections
// since. One of them still runs when node 1 is to be saved.
TEST(backup_without_the_last_copy_is_no_success) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  put(0);
  kill_all_after_node_1_has_stored_the_puts();
  for (int round = 0; round < 2; ++round) {
    for (int id = 2; id <= 3; ++id) nodes_.start(id, "empty");
    nodes_.wait_until_served(2);
    nodes_.wait_until_refused(
        2, {.target = "/readyz"}, "node 1 has never responded");
    nodes_.stop_all();
  }
  nodes_.start(2, "empty");
  nodes_.wait_until_served(2);
  nodes_.expect_not_saved("node 1 has never responded");

  nodes_.start(1, "data");
  nodes_.wait_until_served(1);
  nodes_.expect_not_saved("have different data");

  const std::string backup = nodes_.save(1, "backup", {"--stale"});
  nodes_.stop_all();
  nodes_.name("restored", 1);
  nodes_.start(1, "new", {"--restore", backup});
  for (int i = 0; i < kWrites; ++i) nodes_.expect_at(1, key(i), "v");
  nodes_.stop_all();
}

// The last machine does not start: its disk has a bad sector.
TEST(all_writes_but_those_in_a_bad_sector_are_in_the_new_cluster) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  put(0);
  kill_all_after_node_1_has_stored_the_puts();
  const std::string disk = nodes_.node_directory("data", 1);
  const std::string log = disk + "/00000001.log";
  std::string bytes = text_of_file(log);
  bytes[bytes.find(key(kWrites / 2))] ^= 1;
  std::ofstream(log, std::ios::binary) << bytes;
  nodes_.start(1, "data");
  nodes_.expect_end(1, {"the log is corrupt", "--restore " + disk});

  nodes_.name("restored");
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "new", {"--restore", disk});

  for (int i = 0; i < kWrites; ++i) {
    if (i != kWrites / 2) nodes_.expect_at(2, key(i), "v");
  }
  nodes_.stop_all();
}

TEST(disk_of_a_node_that_runs_is_restored_later) {
  nodes_.start(1, "data");
  nodes_.wait_until_served(1);

  nodes_.start(2, "new", {"--restore", nodes_.node_directory("data", 1)});

  nodes_.expect_end(2, {"Stop it first; nothing was changed\n"});
  nodes_.stop_all();
}

}  // namespace raft::story_lost_majority_test
