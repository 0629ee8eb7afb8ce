// Tests which addresses a server uses after all members have moved.
// story_moved_cluster_test.cc tests a whole cluster.
#include "extras/server/moved_members.h"

#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::moved_members_test {

constexpr char kFormer[] = R"({"cluster_id": "c", "nodes": [
  {"id": 1, "client": "a:1", "peer": "a:2"},
  {"id": 2, "client": "b:1", "peer": "b:2"},
  {"id": 3, "client": "c:1", "peer": "c:2"}]})";

const Cluster kNow = {.cluster_id = "c",
                      .nodes = {{.id = 1, .client = "x:1", .peer = "x:2"},
                                {.id = 2, .client = "b:1", .peer = "b:2"},
                                {.id = 4, .client = "y:1", .peer = "y:2"}}};

struct Fixture : Test {
  const TemporaryDirectory directory_;
};

// If node 1 has later moved to a third address, that address is kept.
TEST(only_an_old_address_in_both_files_becomes_a_new_one) {
  const NodeAddress elsewhere = {.id = 1, .client = "z:1", .peer = "z:2"};
  const std::vector<NodeAddress> former = parse_cluster(kFormer)->nodes;

  CPPUNIT_ASSERT(
      choose_moves(directory_.write("former", kFormer), kNow).has_value());

  CPPUNIT_ASSERT(
      (std::vector<NodeAddress>{kNow.nodes[0], former[1], former[2]}) ==
      after_moves(former));
  CPPUNIT_ASSERT(std::vector<NodeAddress>{elsewhere} ==
                 after_moves({elsewhere}));
}

// A machine may return to its old address while the others still run with
// --moved-from.
TEST(move_is_over_when_the_log_has_no_old_address) {
  const std::vector<NodeAddress> former = parse_cluster(kFormer)->nodes;
  CPPUNIT_ASSERT(
      choose_moves(directory_.write("former", kFormer), kNow).has_value());

  end_moves(former);
  CPPUNIT_ASSERT(former != after_moves(former));
  end_moves(kNow.nodes);

  CPPUNIT_ASSERT(!has_moves());
  CPPUNIT_ASSERT(former == after_moves(former));
}

// --moved-from may still be set when a backup is restored as a new cluster.
TEST(file_of_another_cluster_moves_nobody) {
  Cluster other = kNow;
  other.cluster_id = "d";
  const std::vector<NodeAddress> former = parse_cluster(kFormer)->nodes;

  CPPUNIT_ASSERT(
      choose_moves(directory_.write("former", kFormer), other).has_value());

  CPPUNIT_ASSERT(former == after_moves(former));
}

// If a missing file were ignored, the node would silently call the old
// addresses.
TEST(missing_file_is_an_error) {
  const std::string file = directory_.file("none");

  expect_part(file + ": No such file or directory",
              complaint_of(choose_moves(file, kNow)));
}

}  // namespace raft::moved_members_test
