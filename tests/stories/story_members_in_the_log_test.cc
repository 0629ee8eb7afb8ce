// Each node logs who the members are after a change. A node that was removed
// while it was down can't know that, but it logs that it may have been removed.
#include <string>

#include "tests/stories/members.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_members_in_the_log_test {

const std::string kMembers = "Information the members are now ";

struct Fixture : Test {
  bool logs(NodeId id, const std::string& line) {
    return cluster_.node(id).log().contains(line + "\n");
  }

  void wait_until_logged(const std::string& members,
                         const std::vector<NodeId>& nodes) {
    for (const NodeId id : nodes) {
      wait_until("node " + std::to_string(id) + " logs the members " + members,
                 [&] { return logs(id, kMembers + members); });
    }
  }

  TestCluster cluster_{RAFT_STAGE, {.nodes = 3, .newcomers = 1}};
  const HttpCluster http_{cluster_};
  const Operator operator_{RAFT_STAGE, cluster_};
};

TEST(each_member_logs_a_change_that_is_complete) {
  http_.start();
  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT(!cluster_.node(id).log().contains(kMembers));
  }
  cluster_.node(4).start();

  CPPUNIT_ASSERT_EQUAL(0, operator_.add(4).status);
  wait_until_logged("1, 2, 3 and 4", {1, 2, 3, 4});
  cluster_.node(3).kill();
  CPPUNIT_ASSERT_EQUAL(0, operator_.remove(3).status);
  wait_until_logged("1, 2 and 4", {1, 2, 4});

  // As long as the leader still calls node 3, it would tell node 3 of its
  // removal.
  wait_until("the leader has given the removed node up", [&] {
    const JsonObject status =
        json_of(http_.ask(http_.leader(), get_request("/v1/status")));
    const auto peers = status.objects("peers");
    return peers && peers->size() == 2;
  });
  cluster_.node(3).start();
  wait_until("the removed node says what may be the matter", [&] {
    return cluster_.node(3).log().contains("or have removed it");
  });
}

}  // namespace raft::story_members_in_the_log_test
