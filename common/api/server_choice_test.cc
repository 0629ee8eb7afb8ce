// Which servers a command prefers, for each state that one node can be in.
#include "common/api/server_choice.h"

#include <algorithm>
#include <map>

#include "tests/support/equal.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::server_choice_test {

using Addresses = std::vector<std::string>;

// Returns a healthy node of a cluster of three, which node 1 leads in term 5.
NodeStatus node(NodeId id) {
  return {.address = "h:" + std::to_string(id),
          .cluster_id = "ours",
          .log_origin = "0-1",
          .id = id,
          .role = id == 1 ? "leader" : "follower",
          .leader = 1,
          .term = 5,
          .commit_index = 9,
          .members = {{.id = 1}, {.id = 2}, {.id = 3}},
          .is_ready = true};
}

NodeStatus without_leader(NodeStatus node) {
  node.role = "candidate";
  node.leader = kNoNode;
  ++node.term;
  return node;
}

NodeStatus silent(NodeId id) {
  return {.address = node(id).address, .failure = "timed out"};
}

// Returns node 3 in each state in which it can't serve, by the state's name.
std::map<std::string, NodeStatus> sick_nodes() {
  NodeStatus deposed = node(3);
  deposed.role = "leader";
  deposed.term = 4;
  NodeStatus hanging = node(3);
  hanging.is_ready = false;
  NodeStatus removed = node(3);
  removed.members.pop_back();
  NodeStatus failed_first_leader = without_leader(node(3));
  failed_first_leader.log_origin = "0-2";
  failed_first_leader.commit_index = 0;
  NodeStatus foreign = node(3);
  foreign.cluster_id = "theirs";
  foreign.term = 99;
  foreign.is_of_other_cluster = true;
  return {{"silent", silent(3)},
          {"cut off", without_leader(node(3))},
          {"deposed", deposed},
          {"hanging", hanging},
          {"removed", removed},
          {"waits to join", {.address = "h:3", .cluster_id = "local", .id = 3}},
          {"failed first leader", failed_first_leader},
          {"not of the cluster file", foreign}};
}

TEST(a_sick_node_is_the_last_resort_at_each_place_in_the_list) {
  for (const auto& [state, sick] : sick_nodes()) {
    for (int place = 0; place < 3; ++place) {
      std::vector<NodeStatus> nodes = {node(2), node(1)};
      nodes.insert(nodes.begin() + place, sick);

      const auto choice = choose_among(nodes);

      CPPUNIT_ASSERT_MESSAGE(state, choice.has_value());
      CPPUNIT_ASSERT_MESSAGE(state, choice->last_resort == Addresses{"h:3"});
      ASSERT_EQUAL((Addresses{"h:2", "h:1"}), choice->preferred);
      ASSERT_EQUAL("h:1", choice->leader);
    }
  }
}

TEST(during_an_election_the_nodes_that_respond_are_preferred) {
  const auto choice = choose_among({silent(1), without_leader(node(2))});

  ASSERT_EQUAL(Addresses{"h:2"}, choice->preferred);
  ASSERT_EQUAL("", choice->leader);
}

TEST(if_no_node_responds_all_are_preferred) {
  ASSERT_EQUAL((Addresses{"h:1", "h:2"}),
               choose_among({silent(1), silent(2)})->preferred);
}

TEST(nodes_with_two_cluster_ids_are_refused) {
  NodeStatus other = node(3);
  other.cluster_id = "theirs";

  expect_part(
      "h:1 (cluster ours, 0 keys) and h:3 (cluster theirs, 0 keys) belong to "
      "two clusters",
      complaint_of(choose_among({node(1), silent(2), other})));
}

// The lone node may have the only copy of the real data.
TEST(unrelated_data_is_a_second_cluster_even_without_a_leader) {
  NodeStatus other = without_leader(node(3));
  other.log_origin = "0-2";

  expect_part("two clusters, which share their id but have different data",
              complaint_of(choose_among({node(1), node(2), other})));
}

}  // namespace raft::server_choice_test
