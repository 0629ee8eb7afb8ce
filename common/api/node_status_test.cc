// What backups and restores conclude from the status of nodes.
#include "common/api/node_status.h"

#include <string>
#include <vector>

#include "tests/support/http_script.h"
#include "tests/support/test.h"

namespace raft::node_status_test {

using namespace std::string_literals;

// A server without a guard reports no origin of its log.
TEST(a_node_without_an_origin_belongs_to_the_cluster_of_its_name) {
  const NodeStatus newer{.cluster_id = "c", .log_origin = "0-1"};
  const NodeStatus older{.cluster_id = "c"};

  CPPUNIT_ASSERT(are_together(newer, older));
  CPPUNIT_ASSERT(are_together(older, newer));
  CPPUNIT_ASSERT(!are_together(older, {.cluster_id = "d"}));
  CPPUNIT_ASSERT(
      !are_together(newer, {.cluster_id = "c", .log_origin = "0-2"}));
}

TEST(a_node_that_may_lack_keys_is_chosen_only_by_name) {
  const std::vector<NodeStatus> nodes = {
      {.address = "a", .keys = 3, .doubt = "keys may be missing"}};

  CPPUNIT_ASSERT_EQUAL("a"s, latest_of(nodes, true).value());
  CPPUNIT_ASSERT_EQUAL(
      "a (3 keys): keys may be missing. To use this server anyway, name it "
      "with --server"s,
      complaint_of(latest_of(nodes, false)));
}

// Nodes that have started over without their disks must not prevent a restore.
TEST(a_cluster_with_less_than_its_backup_is_not_alive) {
  const ScriptedServer node({answering_always(
      {.body = R"({"id":1,"cluster_id":"c","commit_index":7})"})});
  const std::vector<NodeAddress> members = {
      {.id = 1, .client = node.address()}};

  CPPUNIT_ASSERT(is_alive("c", members, 7));
  CPPUNIT_ASSERT(!is_alive("c", members, 8));
  CPPUNIT_ASSERT(!is_alive("d", members, 7));
}

TEST(another_kind_of_server_is_no_node) {
  const ScriptedServer other({answering_always({.body = "<html>"})});

  CPPUNIT_ASSERT_EQUAL("no node of a cluster"s,
                       ask_nodes({other.address()}, 10'000).at(0).failure);
}

}  // namespace raft::node_status_test
