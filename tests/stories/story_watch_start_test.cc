// A watch outlasts an outage, but it does not wait for a cluster that its user
// has named wrongly.
#include <atomic>

#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_script.h"
#include "tests/support/test.h"

namespace raft::story_watch_start_test {

// A load balancer leads to a node of another cluster, and then to a dead one.
TEST(a_watch_that_begins_at_another_cluster_ends_although_a_proxy_fails) {
  const HttpResponse refusal = {
      .status = 421,
      .body = R"({"ok":false,"error":"other_cluster","message":"not ours"})"};
  std::atomic<int> requests = 0;
  const ScriptedNode balancer({[&](ScriptedServer::Connection& connection) {
    while (receive_request(connection)) {
      connection.send(
          bytes_of(++requests == 1 ? refusal : HttpResponse{.status = 502}));
    }
  }});

  const ClientResult result =
      ClientProgram(RAFT_STAGE, balancer.address(), {"watch", "k"}).wait();

  CPPUNIT_ASSERT_EQUAL(3, result.status);
  expect_part("not ours", result.error);
}

}  // namespace raft::story_watch_start_test
