// An operator restarts all nodes, one after another, as for a new version of
// the program. A leader that is to stop hands over first, so that the others
// need not miss it for an election timeout (diss. §3.10).
#include <string>

#include "tests/chaos/chaos_load.h"
#include "tests/stories/members.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_rolling_restart_test {

using namespace std::string_literals;

constexpr bool kHandsOver = RAFT_HAS_MEMBERS;
constexpr std::uint64_t kNodes = 3;

struct Fixture : Test {
  void setUp() override { http_.start(); }

  // At this moment: nobody waits for an election here.
  bool has_leader_besides(NodeId id) const {
    for (const NodeId other : http_.others(id)) {
      const JsonObject status =
          json_of(http_.ask(other, get_request("/v1/status")));
      if (status.string("role") == "leader") return true;
    }
    return false;
  }

  // Election timeouts of seconds.
  TestCluster cluster_{
      RAFT_STAGE,
      {.nodes = kNodes,
       .server_options = with_lasting_leader(RAFT_STAGE, {"--enable-faults"})}};
  const HttpCluster http_{cluster_};
};

// Clients need not know of it: each write is done in the end.
TEST(leader_that_stops_has_a_successor_before) {
  ChaosLoad load({.servers = cluster_.servers(), .numbers_all_writes = true});
  for (std::uint64_t i = 0; i < kNodes; ++i) {
    await_writes(load, 100);
    const NodeId leader = http_.leader();

    const ExitStatus status = cluster_.node(leader).stop();

    CPPUNIT_ASSERT_EQUAL(kHandsOver, has_leader_besides(leader));
    CPPUNIT_ASSERT_MESSAGE(describe(status), status == ExitStatus{});
    cluster_.node(leader).start();
    http_.wait_until_ready();
  }
  await_writes(load, 100);
  load.stop();

  expect_no_failed_write(load.history());
}

#if RAFT_HAS_MEMBERS
// The leader can't take it: its successor might lack the entry. So the write
// waits until somebody else leads. Late messages give it the time.
TEST(write_at_a_leader_that_hands_over_learns_the_next_one) {
  const NodeId leader = http_.leader();
  const HttpResponse late = http_.ask(
      leader,
      {.method = "PUT", .target = "/v1/faults", .body = R"({"delay_ms":200})"});
  CPPUNIT_ASSERT_EQUAL(200, late.status);

  cluster_.node(leader).ask_to_stop();
  HttpResponse answer;
  const Deadline end = patience();
  do {
    CPPUNIT_ASSERT_MESSAGE("the leader does not hand over", Clock::now() < end);
    answer = http_.ask(leader, put_request("k", "v"));
  } while (answer.status == 200);  // it has not begun to hand over

  CPPUNIT_ASSERT_EQUAL("307 not_leader not_executed"s, summary_of(answer));
  const std::string next = redirected_to(answer);
  CPPUNIT_ASSERT(next != cluster_.client_address(leader));
  CPPUNIT_ASSERT_EQUAL("200 ok"s,
                       summary_of(raft::ask(next, put_request("k", "v"))));
}
#endif

}  // namespace raft::story_rolling_restart_test
