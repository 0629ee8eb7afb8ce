// A node comes with the data of another cluster that has the same name, or with
// a truncated copy of its own. It stops, says why, and costs no write.
#include <filesystem>
#include <string>

#include "tests/stories/operated_nodes.h"
#include "tests/support/test.h"

namespace raft::story_other_data_test {

struct Fixture : Test {
  // Puts `value` while node 1 is down. With a guard, a new cluster must first
  // hear from that node, which has another directory for this.
  void put_without_node_1(const std::string& value) {
    nodes_.start(2, "data");
    nodes_.start(3, "data");
    if (RAFT_HAS_GUARD) {
      nodes_.start(1, "founder");
      nodes_.put("k", "first");
      nodes_.kill(1);
    }
    nodes_.put("k", value);
  }

  OperatedNodes nodes_{RAFT_STAGE};
};

#if RAFT_HAS_GUARD
TEST(restore_that_reaches_one_node_of_three_costs_no_write) {
  const std::string backup = nodes_.back_up("k", "old");
  put_without_node_1("new");

  nodes_.start(1, "data", {"--restore", backup});

  nodes_.expect_end(1,
                    {"node 1 has the data of another cluster",
                     "its log began with backup ",
                     " began empty, as cluster "});
  nodes_.expect_at(2, "k", "new");
  nodes_.stop_all();
}
#endif

// A node with the data of a one-node cluster must not join a cluster of three.
// Up to stage 7, it stops because its data directory names other members. In
// stage 8, the members may change, so the guard must stop it.
TEST(node_that_ran_alone_does_not_join_three) {
  nodes_.name("first", 1);
  nodes_.start(1, "data");
  nodes_.put("k", "alone");
  nodes_.stop_all();
  nodes_.name("first");
  put_without_node_1("three");

  nodes_.start(1, "data");

  nodes_.expect_end(
      1,
      {RAFT_HAS_MEMBERS ? "node 1 has the data of another cluster"
                        : "belongs to a cluster with members {1}"});
  nodes_.expect_at(2, "k", "three");
  nodes_.stop_all();
}

// A copy of node 1's directory was interrupted. If node 1 started, it and node
// 3, which is behind, could elect a leader that lacks acknowledged writes.
TEST(node_whose_log_was_truncated_does_not_start) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  nodes_.put("first", "v");
  nodes_.kill(3);
  nodes_.put("second", "v");
  for (int id = 1; id <= 2; ++id) nodes_.kill(id);
  const std::string log = nodes_.node_directory("data", 1) + "/00000001.log";

  for (const std::size_t size : {1000U, 0U}) {
    std::filesystem::resize_file(log, size);
    nodes_.start(1, "data");
    nodes_.expect_end(
        1, {log + " was truncated to " + std::to_string(size) + " bytes"});
  }
}

}  // namespace raft::story_other_data_test
