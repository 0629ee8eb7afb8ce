// "Who led at three in the morning?" The log of each node knows, and says so
// when nobody did.
#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_leaders_in_the_log_test {

const std::string kLeads = " leads term ";
const std::string kWarning =
    "Warning this node has known no leader with a majority for 10 s";

struct Fixture : Test {
  void setUp() override { http_.start(); }

  // The lines of the node's log that have `part`, without their time.
  std::vector<std::string> lines_with(const std::string& part, NodeId id) {
    std::vector<std::string> found;
    std::istringstream log(cluster_.node(id).log());
    for (std::string line; std::getline(log, line);) {
      const std::size_t level = line.find_first_of("IW");
      if (line.contains(part)) {
        found.push_back(line.substr(level));
      }
    }
    return found;
  }

  // Returns when the logs of these nodes end with the present leader.
  void wait_until_logged(const std::vector<NodeId>& nodes) {
    wait_until("the logs say who leads", [&] {
      const NodeId leader = http_.leader();
      const std::string line = "Information node " + std::to_string(leader) +
                               kLeads +
                               std::to_string(http_.number_at(leader, "term"));
      return std::ranges::all_of(nodes, [&](NodeId id) {
        const auto leaders = lines_with(kLeads, id);
        return !leaders.empty() && leaders.back() == line;
      });
    });
  }

  void expect_one_warning_on(NodeId id) {
    wait_until_logged({1, 2, 3});
    for (const NodeId other : http_.others(id)) cluster_.node(other).kill();
    wait_until("the node has warned",
               [&] { return !lines_with(kWarning, id).empty(); });

    // "Information node 2 leads term 7" names the last leader.
    const std::string last = lines_with(kLeads, id).back().substr(12, 6);
    const std::string warning = lines_with(kWarning, id).front();
    CPPUNIT_ASSERT_MESSAGE(
        warning, warning.starts_with(kWarning + "; the last one was " + last));

    const std::size_t leaders = lines_with(kLeads, id).size();
    for (const NodeId other : http_.others(id)) cluster_.node(other).start();
    wait_until("a line ends the outage",
               [&] { return lines_with(kLeads, id).size() > leaders; });
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, lines_with(kWarning, id).size());
  }

  TestCluster cluster_{RAFT_STAGE, {.nodes = 3}};
  const HttpCluster http_{cluster_};
};

TEST(each_node_logs_each_leader_once) {
  wait_until_logged({1, 2, 3});
  const NodeId first = http_.leader();
  cluster_.node(first).kill();
  wait_until_logged(http_.others(first));

  for (const NodeId id : http_.others(first)) {
    std::vector<std::string> leaders = lines_with(kLeads, id);
    CPPUNIT_ASSERT(leaders.size() >= 2);
    std::ranges::sort(leaders);
    CPPUNIT_ASSERT(std::ranges::adjacent_find(leaders) == leaders.end());
    CPPUNIT_ASSERT(lines_with(kWarning, id).empty());
  }
}

TEST(follower_that_is_left_alone_warns_its_operator) {
  expect_one_warning_on(http_.follower());
}

// A lone leader may still think that it leads, because it hears of no later
// term.
TEST(leader_that_is_left_alone_warns_its_operator) {
  expect_one_warning_on(http_.leader());
}

}  // namespace raft::story_leaders_in_the_log_test
