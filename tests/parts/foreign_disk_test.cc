// Tests check_disk() for node 1, which starts on a disk that has the data of
// node 2.
#include "extras/server/foreign_disk.h"

#include <filesystem>
#include <string>

#include "common/files/files.h"
#include "common/journal/record.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::foreign_disk_test {

using namespace std::string_literals;

constexpr char kRefusal[] = "its disk has the data of node 2";

struct Fixture : Test {
  // Writes a log file whose first record names `owner`.
  void write_log(const std::string& folder,
                 const std::string& owner,
                 std::uint64_t number = 1) const {
    std::string data;
    append_record(data, {.file = number}, RecordType::kIdentity, owner);
    PosixDirectory(disk_.file(folder)).open(file_name(number))->write(0, data);
  }

  // Returns the message with which check_disk() exits, or "" if node 1 may
  // start.
  std::string refusal() const {
    return death_message([this] { check_disk(options_); });
  }

  const TemporaryDirectory disk_;
  ServerOptions options_ = {
      .id = 1,
      .cluster = {.cluster_id = "c",
                  .nodes = {{.id = 1, .peer = "127.0.0.1:1"},
                            {.id = 2, .peer = "127.0.0.2:1"}}},
      .data_dir = disk_.path()};
};

TEST(node_without_data_refuses_the_disk_of_another_machine) {
  write_log("node-2", "node 2 of cluster c");

  expect_part("this machine runs as node 1, and "s + kRefusal + ", in " +
                  disk_.file("node-2") + "; nothing was changed",
              refusal());
  CPPUNIT_ASSERT(!std::filesystem::exists(disk_.file("node-1")));
}

TEST(owner_is_found_behind_a_damaged_file_and_one_that_is_no_log) {
  write_log("node-2", "node 2 of cluster c", 8);
  disk_.write("node-2/0-notes", "of an operator");
  disk_.write("node-2/" + file_name(7), "damaged");

  expect_part(kRefusal, refusal());
}

// A node that joins, or has its own data, would not create an empty cluster.
TEST(node_that_joins_or_has_its_own_data_starts) {
  write_log("node-2", "node 2 of cluster c");

  options_.join = true;
  CPPUNIT_ASSERT_EQUAL(""s, refusal());
  options_.join = false;
  write_log("node-1", "node 1 of cluster c");
  CPPUNIT_ASSERT_EQUAL(""s, refusal());
}

TEST(node_that_runs_may_share_the_disk) {
  write_log("node-2", "node 2 of cluster c");
  const PosixDirectory running(disk_.file("node-2"));

  CPPUNIT_ASSERT_EQUAL(""s, refusal());
}

TEST(empty_folders_copies_and_other_clusters_do_not_count) {
  std::filesystem::create_directory(disk_.file("node-1"));
  std::filesystem::create_directory(disk_.file("node-2"));
  write_log("copy-of-node-2", "node 2 of cluster c");
  CPPUNIT_ASSERT_EQUAL(""s, refusal());

  write_log("node-2", "node 2 of cluster former");
  CPPUNIT_ASSERT_EQUAL(""s, refusal());
}

// Node 2 has the same host as node 1, and node 3 is not a member.
TEST(nodes_of_one_machine_may_share_a_disk) {
  write_log("node-2", "node 2 of cluster c");
  write_log("node-3", "node 3 of cluster c");
  options_.cluster.nodes[1].peer = "127.0.0.1:2";

  CPPUNIT_ASSERT_EQUAL(""s, refusal());
}

}  // namespace raft::foreign_disk_test
