// The client's commands beside one sick node: a frozen one, one that is cut
// off, or one of another cluster.
#include <atomic>
#include <csignal>
#include <filesystem>
#include <string>
#include <vector>

#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/http_script.h"
#include "tests/support/proxy.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_sick_node_test {

using Words = std::vector<std::string>;

// Returns commands that end by themselves with status 0 in a cluster of the
// nodes 1 to 3.
std::vector<Words> usual_commands(NodeId leader) {
  return {{"put", "k", "v"},
          {"get", "k"},
          {"list"},
          {"lock", "l", "--", "true"},
          {"bench", "--op=get", "--seconds=1", "--connections=4", "--keys=1"},
          {"snapshot"},
          {"members"},
          {"transfer-leader", std::to_string(leader)}};
}

struct Fixture : Test {
  void setUp() override {
    http_.start();
    // The first lease succeeds once the leader has heard from each member.
    CPPUNIT_ASSERT_EQUAL(printed(""), run({"put", "k", "v", "--ttl-s=999"}));
    leader_ = http_.leader();
    follower_ = http_.others(leader_).front();
  }

  ClientResult run(const Words& words) const {
    return run_client(RAFT_STAGE, cluster_.client_addresses(), words);
  }

  // Returns a list of `address` and the addresses of all nodes but `id`.
  std::string in_place_of(NodeId id, std::string address) const {
    for (const NodeId other : http_.others(id)) {
      address += "," + cluster_.client_address(other);
    }
    return address;
  }

  TestCluster cluster_{
      RAFT_STAGE,
      {.nodes = 3,
       .server_options = with_lasting_leader(RAFT_STAGE, {"--enable-faults"})}};
  HttpCluster http_{cluster_};
  NodeId leader_ = kNoNode;
  NodeId follower_ = kNoNode;
};

// The bench has begun with the old leader, and must delete at the new one.
TEST(a_bench_deletes_its_keys_although_its_leader_freezes) {
  ClientProgram bench(RAFT_STAGE,
                      cluster_.client_addresses(),
                      {"--timeout-ms=5000",
                       "bench",
                       "--seconds=3600",
                       "--keys=20",
                       "--connections=2"});
  bench.program().wait_for_error("1 of 3600 s");
  cluster_.node(leader_).pause();
  http_.leader_besides(leader_);

  bench.program().send_signal(SIGTERM);
  bench.program().finish();

  CPPUNIT_ASSERT_EQUAL(printed("k\tv\n"), run({"list"}));
  cluster_.node(leader_).resume();
}

TEST(a_frozen_server_is_asked_for_nothing_but_its_status) {
  const ScriptedServer frozen({[](ScriptedServer::Connection& connection) {
    while (receive_request(connection)) {
    }
  }});
  const std::string servers = in_place_of(follower_, frozen.address());

  for (const Words& command : usual_commands(leader_)) {
    const ClientResult result = run_client(RAFT_STAGE, servers, command);

    CPPUNIT_ASSERT_EQUAL_MESSAGE(result.error, 0, result.status);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(command[0],
                                 lines_with(frozen, "GET /v1/status").size(),
                                 lines_with(frozen, "Host: ").size());
  }
}

// This follower is healthy while the client chooses, and answers nothing else.
// The command lasts long enough for a renewal.
TEST(the_holder_of_a_lock_never_waits_for_a_follower) {
  const HttpResponse status{
      .body = http_.ask(follower_, get_request("/v1/status")).body};
  std::atomic<int> unanswered = 0;
  const ScriptedServer freezing({[&](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      if (request->target == "/v1/status" || request->target == "/readyz") {
        connection.send(bytes_of(status));
      } else {
        ++unanswered;
      }
    }
  }});

  const ClientResult result =
      run_client(RAFT_STAGE,
                 in_place_of(follower_, freezing.address()),
                 {"lock", "--ttl-s=16", "l", "--", "sleep", "5"});

  CPPUNIT_ASSERT_EQUAL(printed(""), result);
  CPPUNIT_ASSERT_EQUAL(0, unanswered.load());
}

TEST(a_command_names_two_clusters_and_does_nothing) {
  TestCluster other(RAFT_STAGE);
  HttpCluster(other).start();
  const std::string servers = in_place_of(follower_, other.client_address(1));
  std::vector<Words> commands = usual_commands(follower_);
  commands.push_back({"watch", "k"});
  commands.push_back({"remove-member", "2"});

  for (const Words& command : commands) {
    const ClientResult result = run_client(RAFT_STAGE, servers, command);

    CPPUNIT_ASSERT_EQUAL_MESSAGE(command[0], failed(3), result);
    expect_part("two clusters", result.error);
    expect_part(other.client_address(1), result.error);
  }
  expect_part(cluster_.client_address(2), run({"members"}).output);
}

TEST(members_shows_the_leaders_list_or_says_whose_it_is) {
  const std::string& removed = cluster_.client_address(follower_);
  http_.cut_off(follower_, http_.others(follower_));
  CPPUNIT_ASSERT_EQUAL(printed(""),
                       run({"remove-member", std::to_string(follower_)}));

  const ClientResult of_all = run({"members"});
  ClientResult of_removed;
  wait_until("a note from the node that is cut off", [&] {
    of_removed = cluster_.run_client(follower_, {"members"});
    return !of_removed.error.empty();
  });

  expect_part(cluster_.client_address(leader_), of_all.output);
  CPPUNIT_ASSERT(!of_all.output.contains(removed));
  expect_part(removed, of_removed.output);
  expect_part("the list of node " + std::to_string(follower_),
              of_removed.error);
}

// The first attempt gets no response, so the client can't know its outcome.
TEST(a_mistyped_removal_fails_although_the_leader_freezes_meanwhile) {
  Proxy proxy(cluster_.client_address(leader_));
  proxy.to_server().hold("DELETE");
  ClientProgram removal(RAFT_STAGE,
                        in_place_of(leader_, proxy.address()),
                        {"remove-member", "999"});
  proxy.to_server().wait_until_held();

  cluster_.node(leader_).pause();

  const ClientResult result = removal.wait();
  CPPUNIT_ASSERT_EQUAL(failed(1), result);
  expect_part("no such member", result.error);
}

TEST(a_watch_outlasts_an_outage_that_is_longer_than_any_request) {
  ClientProgram watch(
      RAFT_STAGE, cluster_.client_address(follower_), {"watch", "k"});
  watch.program().wait_for_output("v\n");

  cluster_.node(follower_).kill();
  CPPUNIT_ASSERT_EQUAL(printed(""), run({"put", "k", "later"}));
  watch.program().wait_for_error("the watch keeps trying");
  cluster_.node(follower_).start();

  watch.program().wait_for_output("v\nlater\n");
}

// The new cluster would give the lock to anybody, and its keys are other ones.
TEST(a_lock_and_a_watch_end_when_another_cluster_takes_the_addresses) {
  const std::string leader = cluster_.client_address(leader_);
  ClientProgram watch(RAFT_STAGE, leader, {"watch", "k"});
  ClientProgram lock(RAFT_STAGE,
                     leader,
                     {"lock",
                      "--ttl-s=3600",
                      "l",
                      "--",
                      "sh",
                      "-c",
                      "echo held; exec sleep 3600"});
  watch.program().wait_for_output("v\n");
  lock.program().wait_for_output("held\n");

  for (const NodeId id : {1U, 2U, 3U}) {
    cluster_.node(id).kill();
    std::filesystem::remove_all(cluster_.data_directory(id));
  }
  for (const NodeId id : {1U, 2U, 3U}) cluster_.node(id).start();

  CPPUNIT_ASSERT_EQUAL(4, lock.program().wait().code);
  CPPUNIT_ASSERT_EQUAL(3, watch.program().wait().code);
}

}  // namespace raft::story_sick_node_test
