// What an operator reads about the leader and the members.
#include "common/server/cluster_log.h"

#include <string>
#include <vector>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/test.h"

namespace raft::cluster_log_test {

using Lines = std::vector<std::string>;
using std::chrono::seconds;

struct Fixture : Test {
  void setUp() override { CPPUNIT_ASSERT(init_logging("information")); }

  // What is logged when `leader` leads `term`, so many seconds after the start.
  Lines at(int seconds_passed, NodeId leader, std::uint64_t term = 7) {
    const CapturedStderr log;
    cluster_log_.note_leader(
        leader, term, TimePoint() + seconds(seconds_passed));
    return log.lines();
  }

  ClusterLog cluster_log_{{.stage = "stage6_election"}};
};

const std::string kWarning =
    "Warning this node has known no leader with a majority for 10 s";
const std::string kHint =
    ". If the other nodes have one, they can't reach this node";

TEST(each_leader_of_a_term_has_one_line) {
  CPPUNIT_ASSERT(at(0, 2) == Lines{"Information node 2 leads term 7"});
  CPPUNIT_ASSERT(at(1, 2) == Lines());
  CPPUNIT_ASSERT(at(2, kNoNode) == Lines());
  CPPUNIT_ASSERT(at(4, 2, 8) == Lines{"Information node 2 leads term 8"});
  CPPUNIT_ASSERT(at(5, 3, 9) == Lines{"Information node 3 leads term 9"});
}

TEST(a_leader_that_returns_has_a_line_unless_its_link_is_flaky) {
  const Lines is_back = {
      "Information this node follows node 2 again, in term 7"};
  at(0, 2);

  for (int second = 1; second < 60; second += 2) {
    at(second, kNoNode);
    CPPUNIT_ASSERT(at(second + 1, 2) == (second == 1 ? is_back : Lines()));
  }

  at(100, kNoNode);
  CPPUNIT_ASSERT(at(101, 2) == is_back);
}

TEST(ten_seconds_without_a_leader_have_one_warning) {
  at(0, 2);
  CPPUNIT_ASSERT(at(100, kNoNode) == Lines());
  CPPUNIT_ASSERT(at(109, kNoNode, 8) == Lines());
  const Lines warning = {kWarning + "; the last one was node 2" + kHint};
  CPPUNIT_ASSERT(at(110, kNoNode, 9) == warning);
  CPPUNIT_ASSERT(at(1000, kNoNode, 99) == Lines());
}

// Elections that fail, one after the other, are an outage only if no leader
// comes in between.
TEST(a_leader_in_between_begins_the_ten_seconds_anew) {
  at(0, kNoNode);
  at(9, 2);
  CPPUNIT_ASSERT(at(10, kNoNode) == Lines());
  CPPUNIT_ASSERT(at(19, kNoNode) == Lines());
  CPPUNIT_ASSERT(at(20, kNoNode).size() == 1);
}

// The leader is logged again, even if it and its term are unchanged.
TEST(the_end_of_an_outage_has_a_line) {
  at(0, 2);
  at(1, kNoNode);
  at(11, kNoNode);
  CPPUNIT_ASSERT(at(12, 2) == Lines{"Information node 2 leads term 7"});
  CPPUNIT_ASSERT(at(13, 2) == Lines());
  at(14, kNoNode);
  CPPUNIT_ASSERT(at(24, kNoNode).size() == 1);
}

TEST(without_any_leader_yet_the_warning_names_none) {
  at(0, kNoNode);
  CPPUNIT_ASSERT(at(10, kNoNode) == Lines{kWarning + kHint});
}

TEST(a_non_member_does_not_warn_of_a_missing_leader) {
  at(0, 2);
  at(1, kNoNode);
  cluster_log_.note_no_member();
  CPPUNIT_ASSERT(at(11, kNoNode) == Lines());
}

TEST(members_are_listed_as_in_a_sentence) {
  const CapturedStderr log;
  cluster_log_.note_members({1, 2, 4});
  cluster_log_.note_members({3, 12});
  cluster_log_.note_members({5});
  const Lines lines = {"Information the members are now 1, 2 and 4",
                       "Information the members are now 3 and 12",
                       "Information the members are now 5"};
  CPPUNIT_ASSERT(log.lines() == lines);
}

TEST(a_stall_has_one_warning_and_its_end_has_a_line) {
  at(0, 2);
  const CapturedStderr log;

  cluster_log_.note_stall("nothing commits");
  cluster_log_.note_stall("nothing commits");

  CPPUNIT_ASSERT(log.lines() == Lines{"Warning nothing commits"});
  CPPUNIT_ASSERT(at(1, 2) == Lines{"Information node 2 leads term 7"});
}

// A leader on a larger machine has allowed the higher limit.
TEST(a_data_limit_above_the_safe_one_has_one_warning) {
  ClusterLog small({.stage = "stage8_membership", .data_bytes_max = 100});
  const CapturedStderr log;

  small.note_data_limit(100);
  small.note_data_limit(200);
  small.note_data_limit(200);

  CPPUNIT_ASSERT(log.lines() ==
                 Lines{"Warning the data is larger than 100 bytes, the safe "
                       "limit here. It may grow to 200 bytes. Set "
                       "max-data-bytes: see \"Memory\" in operating.md"});
}

}  // namespace raft::cluster_log_test
