// All machines of a cluster get other addresses. Its operator stops the nodes,
// and starts them there with --moved-from.
#include <map>
#include <string>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/json.h"
#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::story_moved_cluster_test {

using namespace std::string_literals;
using Words = std::vector<std::string>;

constexpr int kNodes = 3;

// Addresses for all nodes, and a cluster file with them.
struct Place {
  Place(const TemporaryDirectory& directory, const std::string& name)
      : file(write_file(directory, name, nodes)) {}

  static std::string write_file(const TemporaryDirectory& directory,
                                const std::string& name,
                                const std::vector<NodeAddress>& nodes) {
    return directory.write(name,
                           JsonWriter()
                               .add("cluster_id", "moving")
                               .add_objects("nodes", json_of(nodes))
                               .text());
  }

  const PortBlock ports{kNodes};
  const std::vector<NodeAddress> nodes =
      built_in_cluster(kNodes, static_cast<std::uint64_t>(ports.base())).nodes;
  const std::string file;
};

ClientResult client(const Place& place, const Words& words) {
  return run_client(RAFT_STAGE, place.ports.servers(), words);
}

// Returns when the node's own log has these members.
void expect_members(int id, const std::vector<NodeAddress>& nodes) {
  const std::string& address = nodes[static_cast<std::size_t>(id - 1)].client;
  wait_until("node " + std::to_string(id) + " knows the members", [&] {
    const ClientResult result = run_client(RAFT_STAGE, address, {"members"});
    const auto json = JsonObject::parse(result.output);
    return json && nodes_in(*json, "members").value() == nodes &&
           !json->boolean("joint").value();
  });
}

struct Fixture : Test {
  // Each test finds a cluster at its old addresses, which has the key k.
  void setUp() override {
    start_all(old_);
    put(old_, "k", "v");
  }

  void tearDown() override { stop_all(); }

  void start_all(const Place& place, const Words& more = {}) {
    for (int id = 1; id <= kNodes; ++id) start(id, place, more);
  }

  void start(int id, const Place& place, const Words& more = {}) {
    start_at(id, place.file, more);
  }

  void start_at(int id, const std::string& file, const Words& more = {}) {
    Words words = {RAFT_STAGE "/server",
                   "--id",
                   std::to_string(id),
                   "--cluster",
                   file,
                   "--data-dir",
                   directory_.file("data")};
    words.insert(words.end(), more.begin(), more.end());
    programs_.try_emplace(id, words);
  }

  void stop(int id) {
    end(programs_.at(id));
    programs_.erase(id);
  }

  void stop_all() {
    while (!programs_.empty()) stop(programs_.begin()->first);
  }

  static void put(const Place& place,
                  const std::string& key,
                  const std::string& value) {
    CPPUNIT_ASSERT_EQUAL(printed(""), client(place, {"put", key, value}));
  }

  // Node 3 moves to its address in `there`. Returns the members.
  std::vector<NodeAddress> move_node_3(const Place& here, const Place& there) {
    stop(3);
    std::vector<NodeAddress> nodes = here.nodes;
    nodes[2] = there.nodes[2];
    const std::string file = Place::write_file(directory_, "one-moved", nodes);
    start_at(3, file);
    programs_.at(3).wait_for_output("serves clients");
    CPPUNIT_ASSERT_EQUAL(printed(""), client(here, {"set-members", file}));
    return nodes;
  }

  const TemporaryDirectory directory_;
  const Place old_{directory_, "old"};
  const Place new_{directory_, "new"};
  const Words moved_ = {"--moved-from", old_.file};
  std::map<int, Program> programs_;
};

// After the move, the nodes restart without --moved-from, and the members can
// still change.
TEST(moved_cluster_keeps_its_data_and_its_new_addresses) {
  stop_all();

  start_all(new_, moved_);

  CPPUNIT_ASSERT_EQUAL(printed("v\n"), client(new_, {"get", "k"}));
  for (int id = 1; id <= kNodes; ++id) expect_members(id, new_.nodes);
  stop_all();
  start_all(new_);
  put(new_, "k", "w");
  CPPUNIT_ASSERT_EQUAL(printed(""), client(new_, {"remove-member", "3"}));
}

// Node 3 misses the move, so it lacks entries, and its log has the old
// addresses.
TEST(node_that_was_away_follows_without_the_option) {
  stop(3);
  put(old_, "k", "w");
  stop_all();
  for (const int id : {1, 2}) start(id, new_, moved_);
  put(new_, "k", "x");

  start(3, new_);

  expect_members(3, new_.nodes);
  stop(1);
  CPPUNIT_ASSERT_EQUAL(printed("x\n"), client(new_, {"get", "k"}));
}

TEST(crash_before_there_is_a_leader_costs_another_start) {
  stop_all();
  start(1, new_, moved_);
  programs_.at(1).wait_for_error("serving clients");
  programs_.erase(1);  // kill -9

  start_all(new_, moved_);

  put(new_, "k", "w");
}

// A moved node refuses to start while another member runs at its old address.
// Otherwise the same data could serve two clusters: one at the old addresses,
// and one at the new.
TEST(node_does_not_start_while_another_runs_at_its_old_address) {
  stop(1);

  start(1, new_, moved_);

  Program& refused = programs_.at(1);
  CPPUNIT_ASSERT_EQUAL(1, refused.wait().code);
  expect_part(" still runs at " + old_.nodes[1].client, refused.error());
  programs_.erase(1);
  put(old_, "k", "w");
  start(1, old_);
  expect_members(1, old_.nodes);
}

// Nodes 1 and 2 are a majority, so they can commit node 3's new address.
TEST(single_node_moves_by_set_members) {
  expect_members(3, move_node_3(old_, new_));
}

// Node 3 moves back while the others still run with --moved-from.
TEST(node_moves_back_by_set_members) {
  stop_all();
  start_all(new_, moved_);
  for (int id = 1; id <= kNodes; ++id) expect_members(id, new_.nodes);
  const std::vector<NodeAddress> nodes = move_node_3(new_, old_);

  for (int id = 1; id <= kNodes; ++id) expect_members(id, nodes);
}

// Node 3 has swapped the others' addresses, so it can't win an election. It
// learns the right ones from the winner.
TEST(node_with_wrong_addresses_learns_the_right_ones) {
  stop_all();
  std::vector<NodeAddress> wrong = new_.nodes;
  std::swap(wrong[0].client, wrong[1].client);
  std::swap(wrong[0].peer, wrong[1].peer);

  start_at(3, Place::write_file(directory_, "wrong", wrong), moved_);
  for (const int id : {1, 2}) start(id, new_, moved_);

  put(new_, "k", "w");
  expect_members(3, new_.nodes);
}

TEST(without_the_option_a_node_names_it) {
  stop_all();

  start(1, new_);

  programs_.at(1).wait_for_error("--moved-from");
}

}  // namespace raft::story_moved_cluster_test
