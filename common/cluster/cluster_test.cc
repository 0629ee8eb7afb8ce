// Clusters and their members. server/cluster_file.transcript has more on files.
#include "common/cluster/cluster.h"

#include "common/cluster/members.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::cluster_test {

using namespace std::string_literals;

// Client port P+id, peer port P+100+id.
TEST(the_built_in_cluster_counts_up_from_its_base_port) {
  const Cluster cluster = built_in_cluster(2, 7000);

  const std::vector<NodeAddress> expected = {
      {.id = 1, .client = "127.0.0.1:7001", .peer = "127.0.0.1:7101"},
      {.id = 2, .client = "127.0.0.1:7002", .peer = "127.0.0.1:7102"}};
  CPPUNIT_ASSERT_EQUAL("local"s, cluster.cluster_id);
  CPPUNIT_ASSERT_EQUAL(NodeId{1}, cluster.leader);
  CPPUNIT_ASSERT(expected == cluster.nodes);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, built_in_cluster(1, 0).nodes.size());
  CPPUNIT_ASSERT_EQUAL(kNodesMax,
                       built_in_cluster(kNodesMax, 0).nodes.back().id);
}

// And no other one.
TEST(a_node_is_found_by_its_id) {
  const Cluster cluster = built_in_cluster(2, 7000);

  CPPUNIT_ASSERT_EQUAL("127.0.0.1:7002"s, cluster.find(2)->client);
  CPPUNIT_ASSERT(cluster.find(3) == nullptr);
  CPPUNIT_ASSERT(cluster.find(kNoNode) == nullptr);
}

// Each file of a log begins with all members, and has limited room for them.
TEST(names_and_clusters_have_a_largest_size) {
  CPPUNIT_ASSERT(is_address(std::string(253, 'h') + ":1"));
  CPPUNIT_ASSERT(!is_address(std::string(254, 'h') + ":1"));

  std::vector<NodeAddress> nodes = built_in_cluster(99, 7000).nodes;
  CPPUNIT_ASSERT(check_nodes(nodes));
  nodes.push_back({.id = 100, .client = "h:1", .peer = "h:2"});
  CPPUNIT_ASSERT_EQUAL("a cluster has at most 99 nodes"s,
                       check_nodes(nodes).error().message);
}

TEST(members_are_those_that_were_set_last) {
  Members members(built_in_cluster(3, 7000).nodes);
  CPPUNIT_ASSERT(members.contains(3));

  members.set(built_in_cluster(2, 7000).nodes);

  CPPUNIT_ASSERT(std::vector<NodeId>({1, 2}) == members.ids());
  CPPUNIT_ASSERT(!members.contains(3));
  CPPUNIT_ASSERT(!members.contains(kNoNode));
}

TEST(each_spelling_of_loopback_is_local) {
  for (const char* host : {"localhost", "127.0.1.1", "[::1]"}) {
    CPPUNIT_ASSERT_MESSAGE(host, is_local_host(host));
  }
  CPPUNIT_ASSERT(!is_local_host("[::12]"));
}

TEST(a_file_that_is_cut_off_has_its_error_in_the_last_line) {
  const TemporaryDirectory directory;
  const std::string file =
      directory.write("cluster", "{\n\"cluster_id\": \"c\",\n\"nodes\": [");

  expect_part(file + ", line 3: not JSON", complaint_of(read_cluster(file)));
}

// The first node in its place would be a leader that nobody has chosen.
TEST(a_leader_in_quotes_is_refused) {
  CPPUNIT_ASSERT_EQUAL(
      "field \"leader\" must be an integer from 0 to "
      "18446744073709551615, not a string"s,
      complaint_of(parse_cluster(R"({"cluster_id":"c","leader":"1","nodes":[)"
                                 R"({"id":1,"client":"h:1","peer":"h:2"}]})")));
}

}  // namespace raft::cluster_test
