// A request that waits for its server, while that is healthy and then sick.
#include "common/cli/lookout.h"

#include <atomic>

#include "tests/support/equal.h"
#include "tests/support/http_script.h"
#include "tests/support/test.h"

namespace raft::lookout_test {

// Returns the status of a node that leads in `term`.
HttpResponse leading(int id, int term) {
  const std::string name = std::to_string(id);
  return {.body =
              R"({"cluster_id":"c","role":"leader","commit_index":1,"id":)" +
              name + R"(,"leader":)" + name + R"(,"term":)" +
              std::to_string(term) + "}"};
}

// The first node never responds to the write. It is ready for the opening round
// and for one check. Only then does the second node come up.
TEST(checks_keep_their_connection_until_the_server_is_left_behind) {
  std::atomic<int> checks = 0;
  std::atomic<int> connections_for_checks = 0;
  const ScriptedServer first({[&](ScriptedServer::Connection& connection) {
    auto request = receive_request(connection);
    // The client's other connections begin with a request for the status.
    if (request && request->target == "/readyz") ++connections_for_checks;
    for (; request; request = receive_request(connection)) {
      if (request->target == "/readyz") {
        connection.send(bytes_of({.status = ++checks <= 2 ? 200 : 503}));
      } else if (request->method == "GET") {
        connection.send(bytes_of(leading(1, 1)));
      }
    }
  }});
  const ScriptedServer second({[&](ScriptedServer::Connection& connection) {
    if (checks > 2) answering_always(leading(2, 2))(connection);
  }});
  const std::vector servers = {first.address(), second.address()};

  const Reply reply =
      with_lookout(Client(servers, 120'000), servers).put("k", "v");

  ASSERT_EQUAL(Outcome::kDone, reply.outcome);
  ASSERT_EQUAL(1U, lines_with(second, "PUT").size());
  ASSERT_EQUAL(1, connections_for_checks.load());
}

}  // namespace raft::lookout_test
