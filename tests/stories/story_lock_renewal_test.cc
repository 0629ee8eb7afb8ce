// The holder of a lock soon learns that the lock is gone, however long its
// lease is. A scripted node decides which of its requests fail.
#include <functional>
#include <string>
#include <vector>

#include "tests/support/client_program.h"
#include "tests/support/http_script.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::story_lock_renewal_test {

constexpr int kLockIsLost = 4;  // the client's exit status

HttpResponse done() {
  return {.body = R"({"ok":true,"index":1})"};
}

HttpResponse unavailable() {
  return {
      .status = 503,
      .body = R"({"ok":false,"error":"unavailable","outcome":"not_executed"})"};
}

HttpResponse conflict() {
  return {.status = 409, .body = R"({"ok":false,"error":"conflict"})"};
}

bool is_renewal(const HttpRequest& request) {
  return request.method == "POST" &&
         request.body.find(R"("expected":null)") == std::string::npos;
}

// Returns a node's script that gives the lock, and takes it back. The holder
// first asks for the members, to connect to the leader. `on_renewal` gets a
// renewal's serial number, which counts from 1.
ScriptedServer::Script node_with(
    const HttpResponse& members,
    const std::function<HttpResponse(int)>& on_renewal) {
  return [=](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      HttpResponse response = done();
      if (request->target == "/v1/members") response = members;
      if (is_renewal(*request)) {
        const auto serial = header_in(request->headers, "Raft-Serial");
        response = on_renewal(std::stoi(serial.value_or("0")));
      }
      connection.send(bytes_of(response));
    }
  };
}

ClientProgram hold_lock(const ScriptedNode& node,
                        std::vector<std::string> options) {
  options.insert(options.end(), {"lock", "l", "--", "sleep", "3600"});
  return {RAFT_STAGE, node.address(), options};
}

// So it is with a restored cluster that has no leader yet.
TEST(a_new_connection_counts_only_when_a_renewal_has_succeeded) {
  HttpResponse last_response = done();
  last_response.headers = {{"Connection", "close"}};
  const ScriptedNode node({node_with(last_response, [](int serial) {
    return serial == 1 ? unavailable() : conflict();
  })});

  ClientProgram lock = hold_lock(node, {"--ttl-s=3600"});

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, lock.wait().status);
}

TEST(the_cluster_may_fail_as_soon_as_it_has_given_the_lock) {
  const ScriptedNode node(
      {node_with(unavailable(), [](int /*serial*/) { return conflict(); })});

  ClientProgram lock = hold_lock(node, {"--ttl-s=3600"});

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, lock.wait().status);
}

// With half of the lease for each renewal, the lock would end in the second.
TEST(a_renewal_that_is_due_ends_at_the_clients_timeout) {
  const ScriptedNode node(
      {node_with(done(), [](int /*serial*/) { return unavailable(); })});

  const ClientProgram lock =
      hold_lock(node, {"--ttl-s=20", "--timeout-ms=2000"});

  wait_until("a third renewal",
             [&] { return !lines_with(node, "Raft-Serial: 3").empty(); });
}

}  // namespace raft::story_lock_renewal_test
