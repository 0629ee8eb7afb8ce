// A member comes back with less data than it had. It stops, and says why.
#include <filesystem>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/json.h"
#include "tests/stories/operated_nodes.h"
#include "tests/support/proxy.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::story_lost_data_test {

struct Fixture : Test {
  // Copies the data directory of a node that has stopped.
  void copy_disk(int id) {
    const std::string copy = nodes_.node_directory("copy", id);
    std::filesystem::create_directories(copy);
    std::filesystem::copy(nodes_.node_directory("data", id),
                          copy,
                          std::filesystem::copy_options::recursive);
  }

  OperatedNodes nodes_{RAFT_STAGE};
};

// Nodes 1 and 2 restart too, so they know only from their disks how much node 3
// had stored.
TEST(member_with_an_empty_disk_or_an_old_copy_stops) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  nodes_.put("k", "1");
  nodes_.expect_at(3, "k", "1");
  nodes_.stop(3);
  copy_disk(3);
  nodes_.start(3, "data");
  for (const char* value : {"2", "3"}) {
    nodes_.put("k", value);
    nodes_.expect_at(3, "k", value);
  }
  nodes_.stop_all();
  nodes_.start(1, "data");
  nodes_.start(2, "data");

  for (const char* data : {"empty", "copy"}) {
    nodes_.start(3, data);
    nodes_.expect_end(3, {"node 3 has lost data: it had stored entry "});
  }
  nodes_.expect_at(1, "k", "3");
  nodes_.stop_all();
}

// Node 1 has made a backup, so its snapshot has replaced all the entries that
// it could compare with those of the copies.
TEST(majority_with_old_copies_stops_when_it_meets_the_survivor) {
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  nodes_.put("k", "old");
  for (int id = 2; id <= 3; ++id) nodes_.expect_at(id, "k", "old");
  nodes_.stop_all();
  for (int id = 2; id <= 3; ++id) copy_disk(id);
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data");
  for (int round = 0; round < 20; ++round) {
    const std::string value = std::to_string(round);
    nodes_.put("k", value);
    for (int id = 1; id <= 3; ++id) nodes_.expect_at(id, "k", value);
  }
  nodes_.save(1, "backup");
  for (int id = 1; id <= 3; ++id) nodes_.kill(id);
  for (int id = 2; id <= 3; ++id) nodes_.start(id, "copy");
  nodes_.expect_at(2, "k", "old");

  nodes_.start(1, "data");

  for (int id = 2; id <= 3; ++id) nodes_.expect_end(id, {"has lost data"});
  nodes_.stop_all();
}

// Node 1 is off, and `id = 1` was left on the machine of node 2.
TEST(machine_with_the_number_of_another_one_stops) {
  nodes_.start(1, "data", nodes_.in_place_of(2));
  nodes_.expect_end(1, {"runs as node 1, and is at the address of node 2"});
}

// By mistake, the cluster file gives node 2 an address of node 1. Node 1 finds
// that out by calling itself, although its first call gets no response.
TEST(node_at_the_wrong_address_of_another_one_goes_on) {
  const ReservedPort client;
  const ReservedPort peer;
  const ReservedPort other;
  Proxy proxy(peer.address());
  const TemporaryDirectory directory;
  const std::vector<NodeAddress> nodes = {
      {.id = 1, .client = client.address(), .peer = proxy.address()},
      {.id = 2, .client = other.address(), .peer = peer.address()}};
  const std::string file =
      directory.write("cluster.json",
                      JsonWriter()
                          .add("cluster_id", "test")
                          .add_objects("nodes", json_of(nodes))
                          .text());
  proxy.to_server().hold();
  Program server({RAFT_STAGE "/server",
                  "--id=1",
                  "--cluster=" + file,
                  "--data-dir=" + directory.path(),
                  "--listen=" + client.address() + "," + peer.address()});

  proxy.to_server().wait_until_held();
  proxy.to_server().pass();
  server.wait_for_error("the address of node 2 is that of node 1: correct it");
}

// Two new nodes may be old ones that have lost their disks.
TEST(new_cluster_acknowledges_nothing_before_all_founders_have_responded) {
  const std::string backup = nodes_.node_directory("data", 1) + ".backup";
  nodes_.start(1, "data");
  nodes_.start(2, "data");
  for (const OperatedNodes::Words& command :
       {OperatedNodes::Words{"put", "k", "v"},
        {"get", "k"},
        {"list"},
        {"snapshot", "--output", backup},
        {"remove-member", "2"},
        {"remove-member", "3"}}) {
    nodes_.expect_refused(1, command, "node 3 has never responded");
  }
  CPPUNIT_ASSERT(!std::filesystem::exists(backup));
  for (const char* method : {"POST", "GET"}) {
    nodes_.wait_until_refused(1,
                              {.method = method, .target = "/v1/snapshot"},
                              "node 3 has never responded");
  }

  nodes_.start(3, "data");
  nodes_.put("k", "v");
  for (int id = 1; id <= 3; ++id) nodes_.kill(id);
  for (int id = 2; id <= 3; ++id) nodes_.start(id, "data");
  nodes_.expect_at(3, "k", "v");
  nodes_.put("k", "w");
  nodes_.stop_all();
}

// A snapshot compacts the log, which in the directory of an earlier release
// counts as a sign of writes.
TEST(new_cluster_still_waits_after_a_snapshot_and_a_restart) {
  for (int id = 1; id <= 2; ++id) nodes_.start(id, "data");
  for (int id = 1; id <= 2; ++id) {
    const std::string why = "node 3 has never responded";
    nodes_.wait_until_served(id);
    nodes_.wait_until_refused(id, {.target = "/readyz"}, why);
    // This request succeeds, and has the reason as its "doubt".
    nodes_.wait_until_refused(
        id,
        {.method = "POST", .target = "/v1/snapshot?consistency=stale"},
        why);
  }
  nodes_.stop_all();

  for (int id = 1; id <= 2; ++id) nodes_.start(id, "data");

  nodes_.expect_refused(1, {"put", "k", "v"}, "node 3 has never responded");
  nodes_.stop_all();
}

// The line `restore` may stay in the file of --config. So nodes that have lost
// their disks begin with the backup again, and node 1 has all that came after
// it.
TEST(nodes_that_restore_a_second_time_serve_nothing_old) {
  const std::string backup = nodes_.back_up("k", "old");
  const TemporaryDirectory directory;
  const OperatedNodes::Words options = {
      "--config", directory.write("server.conf", "restore = " + backup)};
  for (int id = 1; id <= 3; ++id) nodes_.start(id, "data", options);
  nodes_.put("k", "new");
  for (int id = 1; id <= 3; ++id) nodes_.kill(id);
  for (int id = 2; id <= 3; ++id) {
    std::filesystem::remove_all(nodes_.node_directory("data", id));
    nodes_.start(id, "data", options);
  }

  for (const OperatedNodes::Words& command :
       {OperatedNodes::Words{"get", "k"}, {"put", "k", "newer"}, {"list"}}) {
    nodes_.expect_refused(2, command, "node 1 has never responded");
  }

  nodes_.start(1, "data", options);
  nodes_.expect_end(1, {"the data of another cluster", "the only copy"});
  nodes_.stop_all();
}

}  // namespace raft::story_lost_data_test
