// Disks stall for longer than any election timeout, and nobody calls an
// election. A leader whose disk stalls leads on, and commits what the others
// have stored (D-18, L-24 (a)). A follower hears its leader before it stands
// for election (D-19). When all followers' disks stall, writes wait for them
// (D-21).
#include <future>
#include <map>
#include <string>
#include <thread>
#include <vector>

#include "common/deadline.h"
#include "tests/stories/slow_disk.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_slow_disk_test {

// Long for an election timeout, so that a busy machine does not call one.
constexpr char kTimeout[] = "1000:1200";
constexpr std::chrono::milliseconds kStall{2000};

// Three nodes. Node 1 leads, and nodes of the test's choice have the disk.
class SlowDisks {
 public:
  explicit SlowDisks(const std::vector<NodeId>& slow)
      : cluster_(RAFT_STAGE,
                 {.nodes = 3,
                  .server_options = {"--election-timeout-ms", kTimeout},
                  .places = places_of(slow)}),
        http_(cluster_) {
    cluster_.start();
    cluster_.make_leader(1);
    put("before");
    for (NodeId id : {2, 3}) http_.wait_for_value(id, "before", "v");
    term_ = http_.number_at(1, "term");
  }

  void stall() { disk_.stall(); }
  void go_on() { disk_.go_on(); }

  // At the leader that there was.
  void put(const std::string& key) {
    CPPUNIT_ASSERT_EQUAL(std::string("200 ok"),
                         summary_of(http_.ask(1, put_request(key, "v"))));
  }

  void wait_for(NodeId id, const std::string& key) {
    http_.wait_for_value(id, key, "v");
  }

  void wait_for_health(NodeId id, int status) {
    wait_until("node " + std::to_string(id) + " is or is not ready", [&] {
      return http_.ask(id, get_request("/readyz")).status == status;
    });
  }

  void wait_until_it_names_its_disk(NodeId id) {
    wait_until("a warning", [&] {
      return cluster_.node(id).log().contains("has not returned");
    });
    // On a busy machine, that warning may be about an earlier sync.
    wait_until("the check of readiness names the disk", [&] {
      return http_.ask(id, get_request("/readyz"))
                 .body.find("waits for its disk") != std::string::npos;
    });
  }

  void check_no_election() {
    for (NodeId id = 1; id <= cluster_.nodes(); ++id) {
      CPPUNIT_ASSERT_EQUAL(term_, http_.number_at(id, "term"));
    }
  }

 private:
  std::map<NodeId, NodePlace> places_of(const std::vector<NodeId>& slow) const {
    std::map<NodeId, NodePlace> places;
    for (NodeId id : slow) places[id] = disk_.place(RAFT_STAGE);
    return places;
  }

  SlowDisk disk_;
  TestCluster cluster_;
  const HttpCluster http_;
  std::uint64_t term_ = 0;
};

TEST(D_18_a_leader_whose_disk_stalls_serves_its_clients) {
  SlowDisks cluster({1});
  cluster.stall();
  int writes = 0;
  const Deadline end = Clock::now() + kStall;
  while (Clock::now() < end) cluster.put(std::to_string(++writes));
  cluster.check_no_election();
  cluster.go_on();

  cluster.put("after");
  for (NodeId id : {2, 3}) cluster.wait_for(id, std::to_string(writes));
  cluster.check_no_election();
}

// Nothing happens that would wake the event loop, but for its ticks.
TEST(D_18_it_leads_on_when_nothing_else_happens) {
  SlowDisks cluster({1});
  cluster.stall();
  cluster.put("x");
  std::this_thread::sleep_for(kStall);
  cluster.put("y");
  cluster.go_on();
  cluster.check_no_election();
}

// It is written when there is nothing else to do, after a short pause.
TEST(D_18_the_marker_behind_a_batch_may_take_as_long) {
  SlowDisks cluster({1});
  cluster.put("x");
  cluster.stall();
  std::this_thread::sleep_for(kStall);
  cluster.put("y");
  cluster.go_on();
  cluster.check_no_election();
}

TEST(D_19_a_follower_whose_disk_stalled_listens_first) {
  SlowDisks cluster({2});
  cluster.stall();
  cluster.put("x");
  std::this_thread::sleep_for(kStall);
  cluster.go_on();

  cluster.wait_for(2, "x");
  cluster.put("after");
  cluster.wait_for(2, "after");
  cluster.check_no_election();
}

// The write needs one of them, so it waits. Its client hears nothing worse.
TEST(D_21_leader_leads_on_while_all_its_followers_disks_stall) {
  SlowDisks cluster({2, 3});
  cluster.stall();
  auto put = std::async(std::launch::async, [&] { cluster.put("x"); });
  std::this_thread::sleep_for(kStall);
  cluster.check_no_election();
  cluster.wait_for_health(1, 200);
  cluster.go_on();

  put.get();
  for (NodeId id : {2, 3}) cluster.wait_for(id, "x");
  cluster.check_no_election();
}

// Node 3 lacks an entry, so only node 2 can win, and it needs node 3's vote.
TEST(a_vote_counts_although_its_sync_takes_longer_than_other_calls_5_2) {
  SlowDisk disk;
  TestCluster cluster(RAFT_STAGE,
                      {.nodes = 3,
                       .server_options = {"--election-timeout-ms", "1500:2000"},
                       .places = {{3, disk.place(RAFT_STAGE)}}});
  const HttpCluster http(cluster);
  http.start();
  http.expect("200 ok", put_request("before", "v"));
  for (NodeId id : {1, 2, 3}) http.wait_for_value(id, "before", "v");
  cluster.node(3).kill();
  http.expect("200 ok", put_request("k", "v"));
  cluster.node(1).kill();
  cluster.node(2).kill();  // It may be the leader.

  disk.slow_down();
  for (NodeId id : {2, 3}) cluster.node(id).start();

  CPPUNIT_ASSERT_EQUAL(NodeId{2}, http.leader());
  expect_part("the disk is slow, or this process was paused: a sync of " +
                  cluster.data_directory(3),
              cluster.node(3).log());
}

// Whoever spreads requests over the nodes can leave it out.
TEST(a_follower_whose_disk_stalls_is_not_ready) {
  SlowDisks cluster({2});
  cluster.wait_for_health(2, 200);
  cluster.stall();
  cluster.put("x");
  cluster.wait_for_health(2, 503);
  cluster.wait_until_it_names_its_disk(2);
  cluster.go_on();
  cluster.wait_for_health(2, 200);
}

TEST(a_single_node_names_its_stalled_disk_to_a_check_and_to_a_put) {
  SlowDisk disk;
  TestCluster cluster(RAFT_STAGE,
                      {.server_options = {"--request-timeout-ms", "1000"},
                       .places = {{1, disk.place(RAFT_STAGE)}}});
  cluster.start();
  const HttpCluster http(cluster);
  http.wait_until_ready();

  disk.stall();

  const std::string reason = "leads, but waits for its disk";
  wait_until("a put's error names the disk", [&] {
    return http.ask(1, put_request("k", "v")).body.contains(reason);
  });
  expect_part(reason, http.ask(1, get_request("/readyz")).body);
  disk.go_on();
  http.wait_until_ready();
}

// Even if nothing comes from its disk, or from others, any more.
TEST(whoever_waits_is_answered_when_the_leader_stops) {
  SlowDisk disk;
  TestCluster cluster(RAFT_STAGE, {.places = {{1, disk.place(RAFT_STAGE)}}});
  cluster.start();
  const HttpCluster http(cluster);
  http.ask_leader(put_request("k", "v"));
  const std::uint64_t last = http.number_at(1, "last_log_index");
  disk.stall();
  auto answer = std::async(std::launch::async,
                           [&] { return http.ask(1, put_request("k", "w")); });
  wait_until("the put is in the log",
             [&] { return http.number_at(1, "last_log_index") > last; });

  cluster.node(1).ask_to_stop();

  CPPUNIT_ASSERT_EQUAL(std::string("504 timeout unknown"),
                       summary_of(answer.get()));
  disk.go_on();
}

}  // namespace raft::story_slow_disk_test
