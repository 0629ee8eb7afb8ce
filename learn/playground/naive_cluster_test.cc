// The playground's engine runs stage 2's core and store as its servers do, with
// all that goes wrong without a log.
#include "learn/playground/playground_fixture.h"

namespace raft::naive_cluster_test {

using Fixture = playground::PlaygroundFixture;

TEST(the_followers_apply_a_write_before_the_leader) {
  ASSERT_EQUAL(
      "Nodes 2 and 3 apply the write.\n"
      "Node 1 hears from nodes 2 and 3, and applies it.\n-> ok",
      run("cluster 3; put color red"));
  ASSERT_EQUAL("-> red", run("get color at 3"));
  ASSERT_EQUAL("-> error: node 2 is not the leader", run("put a b at 2"));
}

TEST(a_write_without_a_majority_stays_on_the_followers_that_it_reached) {
  ASSERT_EQUAL(
      "Node 2 applies the write.\n"
      "Node 1 hears from node 2, and does not apply it.\n"
      "-> unknown: node 1 has given up",
      run("cluster 5; kill 3 4 5; put color red"));
  ASSERT_EQUAL("-> red", run("get color at 2"));
  ASSERT_EQUAL("-> no such key", run("get color at 1"));
}

TEST(the_requests_belong_to_one_sentence_and_the_responses_to_the_next) {
  run("cluster 4; kill 3; cut 4 to 1; put color red");

  ASSERT_EQUAL("1>2 write, 1>3 write lost, 1>4 write\n", waves_of(0));
  ASSERT_EQUAL("2>1 yes, 4>1 yes lost\n", waves_of(1));
}

TEST(a_write_that_reaches_no_follower_has_failed) {
  ASSERT_EQUAL(
      "Node 1 hears from nobody, and does not apply it.\n"
      "-> error: node 1 reaches no follower",
      run("cluster 3; kill 2 3; put color red"));
}

TEST(a_node_that_restarts_has_forgotten_everything) {
  run("cluster 3; cas lock absent alice; restart 1 2");

  ASSERT_EQUAL(
      "Nodes 2 and 3 apply the write. At node 3, it changes nothing.\n"
      "Node 1 hears from nodes 2 and 3, and applies it.\n-> ok",
      run("cas lock absent bob"));
  ASSERT_EQUAL("-> {lock=alice}", run("show store at 3"));
}

TEST(a_late_request_brings_an_old_value_back) {
  run("cluster 3; delay 5s for 1 to 3; put color red");
  run("delay 1ms; put color blue");

  ASSERT_EQUAL("Node 3 applies \"put color red\", which arrives late.\n",
               run("wait 5s"));
  ASSERT_EQUAL("-> red", run("get color at 3"));
}

TEST(a_late_result_does_not_count) {
  ASSERT_EQUAL(
      "Nodes 2 and 3 apply the write.\n"
      "Node 1 hears from nobody, and does not apply it.\n"
      "-> unknown: node 1 has given up",
      run("cluster 3; delay 300ms; put color red"));
}

TEST(a_request_is_lost_when_its_link_breaks_under_it) {
  run("cluster 3; delay 5s for 3; put color red; restart 3");

  ASSERT_EQUAL("", run("wait 5s"));
}

TEST(a_known_crash_takes_down_one_node) {
  run("cluster 3");

  // Step 3 is node 2's.
  report = playground.run("put color red", {{3, "crashes: a test."}});

  ASSERT_EQUAL("crashed", node(2).role);
  ASSERT_EQUAL("ok", report.answers.at(0).text);
}

}  // namespace raft::naive_cluster_test
