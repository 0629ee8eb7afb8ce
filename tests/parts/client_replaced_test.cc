// A client can tell a cluster that another one has replaced from one that only
// has a stranger at one of its addresses.
#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/client.h"
#include "tests/support/equal.h"
#include "tests/support/http_script.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::client_replaced_test {

constexpr std::int64_t kLongMs = 50'000;

HttpResponse success() {
  return {.body = "{}"};
}

// A client that has written to the first of its three addresses. Since then,
// that node has ended, and a stranger has come to the second address.
struct Scene {
  Scene() {
    const ScriptedNode node({answering_always(success())}, own.address());
    ASSERT_EQUAL(Outcome::kDone, client.put("k", "1").outcome);
    stranger.emplace(std::vector{answering_always(other_cluster_response())},
                     foreign.address());
    client.hurry();
  }

  const ReservedPort own;
  const ReservedPort foreign;
  const ReservedPort dead;
  std::optional<ScriptedServer> stranger;
  Client client{{own.address(), foreign.address(), dead.address()}, kLongMs};
};

TEST(a_client_gives_up_when_only_another_cluster_responds) {
  Scene scene;

  const Reply reply = scene.client.put("k", "2");

  CPPUNIT_ASSERT(scene.client.is_replaced());
  CPPUNIT_ASSERT(!reply.message.contains("gave up"));
}

TEST(a_proxy_whose_node_has_gone_hides_no_replacement) {
  Scene scene;
  const ScriptedServer::Script losing_its_node = [](auto& connection) {
    receive_request(connection);
    connection.send(
        bytes_of({.body = R"({"id":1,"cluster_id":"c","commit_index":1})"}));
    answering_always({.status = 502})(connection);
  };
  const ScriptedServer proxy(
      {losing_its_node, answering_always({.status = 502})},
      scene.own.address());

  scene.client.put("k", "2");

  CPPUNIT_ASSERT(scene.client.is_replaced());
}

TEST(a_stranger_does_not_replace_a_cluster_that_still_has_a_node) {
  Scene scene;
  std::atomic<int> requests = 0;
  const ScriptedServer::Script dropping_three = [&](auto& connection) {
    while (receive_request(connection) && ++requests > 3) {
      connection.send(bytes_of(success()));
    }
  };
  const ScriptedNode node({dropping_three}, scene.own.address());

  ASSERT_EQUAL(Outcome::kDone, scene.client.put("k", "2").outcome);
  CPPUNIT_ASSERT(!lines_with(*scene.stranger, "GET /v1/status").empty());
}

// With the usual pauses, of half a second or more, the time would run out.
TEST(a_client_in_a_hurry_keeps_its_pauses_short) {
  std::atomic<int> requests = 0;
  const ScriptedNode node({[&](ScriptedServer::Connection& connection) {
    while (receive_request(connection)) {
      connection.send(
          bytes_of(++requests <= 50 ? unavailable_response() : success()));
    }
  }});
  Client client({node.address()}, 20'000);
  client.hurry();

  ASSERT_EQUAL(Outcome::kDone, client.put("k", "1").outcome);
}

}  // namespace raft::client_replaced_test
