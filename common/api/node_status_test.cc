// What backups and restores conclude from the status of nodes.
#include "common/api/node_status.h"

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/support/http_script.h"
#include "tests/support/reserved_port.h"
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

// Scripted members of the cluster "c". Each is dead until it is started.
class Members {
 public:
  // With `new_ids`, they are in the middle of a change.
  explicit Members(const std::set<NodeId>& ids,
                   const std::set<NodeId>& new_ids = {}) {
    sets_.add_objects("members", json_of(at(ids)))
        .add_objects("new_members", json_of(at(new_ids)));
    all_ = ids;
    all_.insert(new_ids.begin(), new_ids.end());
  }

  void start(NodeId id, std::uint64_t last_index, const std::string& origin) {
    const std::string status = JsonWriter()
                                   .add("id", id)
                                   .add("cluster_id", "c"s)
                                   .add("last_log_index", last_index)
                                   .add("log_origin", origin)
                                   .add_objects("members", json_of(at(all_)))
                                   .text();
    const ScriptedServer::Script script =
        [status, sets = sets_.text()](ScriptedServer::Connection& connection) {
          while (const auto request = receive_request(connection)) {
            const bool wants_sets = request->target == "/v1/members";
            connection.send(bytes_of({.body = wants_sets ? sets : status}));
          }
        };
    servers_.emplace_back(std::vector{script}, ports_[id].address());
  }

  // Returns the addresses of any nodes, also of former members.
  std::vector<NodeAddress> at(const std::set<NodeId>& ids) {
    std::vector<NodeAddress> nodes;
    for (const NodeId id : ids) {
      nodes.push_back({.id = id,
                       .client = ports_[id].address(),
                       .peer = peer_ports_[id].address()});
    }
    return nodes;
  }

 private:
  JsonWriter sets_;  // the response to GET /v1/members
  std::set<NodeId> all_;
  std::map<NodeId, ReservedPort> ports_;
  std::map<NodeId, ReservedPort> peer_ports_;
  std::deque<ScriptedServer> servers_;
};

// Nodes that have started over without their disks must not prevent a restore.
TEST(a_cluster_with_less_than_its_backup_is_not_alive) {
  Members members({1});
  members.start(1, 7, "0-1");

  CPPUNIT_ASSERT(is_alive("c", members.at({1}), 7));
  CPPUNIT_ASSERT(!is_alive("c", members.at({1}), 8));
  CPPUNIT_ASSERT(!is_alive("d", members.at({1}), 7));
}

TEST(a_member_that_lags_counts_for_a_living_majority) {
  Members members({1, 2, 3});
  members.start(3, 7, "0-1");
  CPPUNIT_ASSERT(!is_alive("c", members.at({1, 2, 3}), 7));

  members.start(2, 4, "0-1");

  CPPUNIT_ASSERT(is_alive("c", members.at({1, 2, 3}), 7));
}

TEST(members_that_have_started_over_give_a_survivor_no_majority) {
  Members members({1, 2, 3});
  members.start(1, 9, "0-1");
  members.start(2, 7, "0-2");
  members.start(3, 0, "");

  CPPUNIT_ASSERT(!is_alive("c", members.at({1, 2, 3}), 7));
}

TEST(a_member_without_an_origin_counts_only_with_the_whole_backup) {
  Members members({1, 2, 3});
  members.start(1, 9, "");
  members.start(2, 4, "");
  CPPUNIT_ASSERT(!is_alive("c", members.at({1, 2, 3}), 7));

  members.start(3, 7, "0-1");

  CPPUNIT_ASSERT(is_alive("c", members.at({1, 2, 3}), 7));
}

TEST(a_member_that_has_joined_since_the_backup_counts_too) {
  Members members({1, 2, 4});
  members.start(2, 9, "0-1");
  members.start(4, 9, "0-1");

  CPPUNIT_ASSERT(is_alive("c", members.at({1, 2, 3}), 7));
}

TEST(a_cluster_that_is_stuck_in_a_change_is_not_alive) {
  Members members({1, 2, 3}, {1, 4, 5});
  for (const NodeId id : {1U, 4U, 5U}) members.start(id, 9, "0-1");
  CPPUNIT_ASSERT(!is_alive("c", members.at({1, 2, 3}), 7));

  members.start(2, 7, "0-1");

  CPPUNIT_ASSERT(is_alive("c", members.at({1, 2, 3}), 7));
}

TEST(another_kind_of_server_is_no_node) {
  const ScriptedServer other({answering_always({.body = "<html>"})});

  CPPUNIT_ASSERT_EQUAL("no node of a cluster"s,
                       ask_nodes({other.address()}, 10'000).at(0).failure);
}

}  // namespace raft::node_status_test
