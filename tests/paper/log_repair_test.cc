// How a leader brings the logs of its followers into line with its own, and in
// how many messages: Figure 7 and the last paragraphs of §5.3 (L-14, L-15).
#include "tests/paper/hand_driven.h"
#include "tests/paper/small_cases.h"
#include "tests/support/test.h"

namespace raft::log_repair_test {

Terms repeated(std::size_t times, Term term) {
  return Terms(times, term);
}

Terms operator+(Terms left, const Terms& right) {
  left.insert(left.end(), right.begin(), right.end());
  return left;
}

// Figure 7's leader has just won term 8.
constexpr Term kFigure7Term = 8;
const Terms kLeaderLog = {1, 1, 1, 4, 4, 5, 5, 6, 6, 6};

// The leader's first entry in its term; where it is elected, it has one.
void open_term(HandDriven& cluster, Term term) {
  if (cluster.leader().log().last_term() != term) cluster.propose("first");
}

// How many requests it takes until the logs are the same. They must not be
// more than `requests_max`, the successful one included.
void assert_repaired(Terms leader, Terms follower, std::size_t requests_max) {
  HandDriven cluster({.term = 9, .logs = {leader, follower}});
  cluster.settle();
  CPPUNIT_ASSERT_EQUAL(terms_in(cluster.leader().log()), cluster.terms(2));
  CPPUNIT_ASSERT(cluster.disk(1) == cluster.disk(2));
  CPPUNIT_ASSERT(cluster.sent(1, 2) <= requests_max);
}

// A longer follower keeps its tail: no entry of the leader's conflicts yet.
void assert_repaired_to_prefix(const Terms& leader, const Terms& follower) {
  HandDriven cluster({.term = 5, .logs = {leader, follower}});
  cluster.settle();
  const std::size_t four_terms = 4;
  CPPUNIT_ASSERT(cluster.sent(1, 2) <= four_terms + 1);
  open_term(cluster, 5);
  cluster.settle();
  CPPUNIT_ASSERT(cluster.disk(1) == cluster.disk(2));
  CPPUNIT_ASSERT_EQUAL(leader.size() + 1, cluster.disk(2).size());
}

// The leader, and the followers (a) to (f), when its first entry has gone out.
HandDriven figure_7() {
  HandDriven cluster({.term = kFigure7Term,
                      .logs = {kLeaderLog,
                               {1, 1, 1, 4, 4, 5, 5, 6, 6},  // (a)
                               {1, 1, 1, 4},
                               {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6},
                               {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7},
                               {1, 1, 1, 4, 4, 4, 4},  // (e)
                               {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}}});
  open_term(cluster, kFigure7Term);
  cluster.settle();
  return cluster;
}

// Each follower's log becomes the leader's with the first entry of term 8, on
// disk too, and what is applied is the same.
TEST(L_14_figure_7_all_at_once) {
  HandDriven cluster = figure_7();
  cluster.settle_heartbeats(1);
  CPPUNIT_ASSERT_EQUAL(std::string("1 1 1 4 4 5 5 6 6 6 8"), cluster.terms(1));
  for (NodeId id = 2; id <= 7; ++id) {
    CPPUNIT_ASSERT(cluster.disk(id) == cluster.disk(1));
    CPPUNIT_ASSERT(cluster.applied(id) == cluster.disk(1));
  }
}

TEST(L_15_figure_7_takes_few_requests) {
  HandDriven cluster = figure_7();
  for (NodeId id = 2; id <= 7; ++id) {
    const std::size_t probes_max = id < 6 ? 2 : 3;  // (e) and (f) take three
    CPPUNIT_ASSERT(cluster.sent(1, id) <= probes_max + 1);
  }
}

TEST(an_equal_log_takes_one_request) {
  assert_repaired(kLeaderLog, kLeaderLog, 1);
}

TEST(an_empty_log_takes_two_requests) {
  assert_repaired(kLeaderLog, {}, 2);
  assert_repaired(repeated(1000, 3), {}, 2);
}

TEST(L_15_a_long_conflict_of_one_term_takes_three_requests) {
  assert_repaired(
      repeated(1000, 1) + Terms{9}, repeated(10, 1) + repeated(990, 2), 3);
}

// Every pair of logs of at most four entries of at most four terms in which
// one index and term mean one history, as Log Matching (Fig. 3) wants it.
TEST(L_15_no_pair_of_logs_takes_more_than_one_request_a_term) {
  const std::vector<Terms> logs = all_logs(4, {1, 2, 3, 4});
  for (const Terms& leader : logs) {
    for (const Terms& follower : logs) {
      if (!has_log_matching(leader, follower)) continue;
      assert_repaired_to_prefix(leader, follower);
    }
  }
}

}  // namespace raft::log_repair_test
