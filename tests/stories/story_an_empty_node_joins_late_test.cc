// A node comes when the others have forgotten the first entries. It gets their
// snapshot, while clients go on writing (§7).
#include <filesystem>
#include <fstream>
#include <functional>
#include <set>
#include <string>

#include "tests/stories/slow_disk.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_an_empty_node_joins_late_test {

constexpr std::size_t kValueBytes = 50'000;

struct Fixture : Test {
  // Where members change, a new cluster must first hear from all its nodes.
  void start_without(const std::set<NodeId>& later) {
    if (!RAFT_HAS_MEMBERS) return cluster_.start(later);
    http_.start();
    for (NodeId id : later) cluster_.node(id).kill();
  }

  // Nodes 1, 2 and 3 have forgotten what nodes 4 and 5 lack. These two start
  // for the first time, or go on: a member that has lost its data is stopped.
  void fill() {
    put("before", "v");
    for (int i = 0; i < 50; ++i) put("large", std::string(kValueBytes, 'x'));
    // A leader keeps entries for a follower that lacks them. The next leader
    // does not know yet what nodes 4 and 5 lack.
    for (NodeId id : {1, 2, 3}) cluster_.node(id).restart();
    http_.wait_until_ready();
    for (NodeId id : {1, 2, 3}) {
      http_.wait_for_value(id, "before", "v");
      wait_until("the node has taken a snapshot", [&] {
        const HttpRequest take{.method = "POST", .target = "/v1/snapshot"};
        return http_.ask(id, take).status == 200;
      });
      wait_until("the log has forgotten the first entries",
                 [&] { return http_.number_at(id, "first_log_index") > 1; });
    }
  }

  // On a busy machine the leader may change meanwhile.
  void put(const std::string& key, const std::string& value) {
    wait_until("a put is done", [&] {
      return http_.ask_leader(put_request(key, value)).status == 200;
    });
  }

  // What the metrics of the node say.
  double transfers(NodeId id) {
    const std::string text = http_.ask(id, get_request("/metrics")).body;
    const std::size_t line = text.find("\nraft_snapshot_transfers{");
    CPPUNIT_ASSERT(line != std::string::npos);
    return std::stod(text.substr(text.find("} ", line) + 2));
  }

  // Node 4 comes after `harm` was done to all snapshots of the others.
  void expect_recovery_from(
      const std::function<void(const std::filesystem::path&)>& harm,
      const std::string& warning) {
    start_without({4, 5});
    fill();
    for (NodeId id : {1, 2, 3}) {
      const std::filesystem::directory_iterator files(
          cluster_.data_directory(id));
      for (const auto& file : files) {
        if (file.path().extension() == ".snapshot") harm(file.path());
      }
    }
    put("after", "v");

    cluster_.node(4).start();

    http_.wait_for_value(4, "after", "v");
    std::string logs;
    wait_until("the leader warns", [&] {
      for (NodeId id : {1, 2, 3}) logs += cluster_.node(id).log();
      return logs.contains("cannot send a snapshot: ");
    });
    expect_part(warning, logs);
  }

  SlowDisk disk_;
  TestCluster cluster_{RAFT_STAGE,
                       {.nodes = 5, .places = {{4, disk_.place(RAFT_STAGE)}}}};
  HttpCluster http_{cluster_};
};

// When it leads, it sends what it has got.
TEST(a_node_that_got_a_snapshot_can_pass_it_on_7) {
  start_without({4, 5});
  fill();
  cluster_.node(4).start();
  http_.wait_for_value(4, "before", "v");

  cluster_.make_leader(4);
  cluster_.node(5).start();

  http_.wait_for_value(5, "before", "v");
  wait_until("node 5 has a snapshot, and no log from the beginning",
             [&] { return http_.number_at(5, "first_log_index") > 1; });
  wait_until("no transfer is under way",
             [&] { return transfers(http_.leader()) == 0; });
}

TEST(a_leader_replaces_its_damaged_snapshot) {
  expect_recovery_from(
      [](const std::filesystem::path& file) {
        std::fstream(file).seekp(kValueBytes / 2).put('y');
      },
      ".snapshot is damaged at offset ");
}

TEST(a_leader_replaces_its_missing_snapshot) {
  expect_recovery_from(
      [](const std::filesystem::path& file) { std::filesystem::remove(file); },
      ".snapshot is missing");
}

// It votes and answers meanwhile. Its operator makes room, and need not start
// it again.
TEST(a_node_without_room_for_the_snapshot_waits_for_it_7) {
  start_without({5});
  cluster_.node(4).kill();
  fill();
  disk_.fill();
  cluster_.node(4).start();
  wait_until("the snapshot comes", [this] {
    return cluster_.node(4).log().contains("no room for the leader's snapshot");
  });
  put("after", "v");
  CPPUNIT_ASSERT_EQUAL(200, http_.ask(4, get_request("/healthz")).status);

  disk_.make_room();

  http_.wait_for_value(4, "after", "v");
}

}  // namespace raft::story_an_empty_node_joins_late_test
