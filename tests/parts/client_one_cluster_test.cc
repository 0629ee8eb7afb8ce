// A client stays with one cluster, whatever is at its addresses now or later.
#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "client/client.h"
#include "common/cluster/cluster.h"
#include "common/json.h"
#include "tests/support/equal.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_script.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::client_one_cluster_test {

constexpr std::int64_t kLongMs = 50'000;
constexpr std::int64_t kShortMs = 400;

// What a node says of itself.
struct Node {
  std::string cluster_id = "local";
  std::string log_origin = "0-1";
  std::uint64_t base_port = 7000;  // of its members
  std::uint64_t commit_index = 1;
  std::string former = {};  // the cluster that its own has replaced
  bool closes = false;  // each connection after one response, as a proxy may
};

HttpResponse status_of(const Node& node, const HttpRequest& request) {
  JsonWriter body;
  body.add("id", NodeId{1})
      .add("version", std::string("1"))
      .add("cluster_id", node.cluster_id)
      .add("log_origin", node.log_origin)
      .add("commit_index", node.commit_index)
      .add("last_log_index", node.commit_index)
      .add_objects("members",
                   json_of(built_in_cluster(3, node.base_port).nodes));
  const auto named = header_in(request.headers, "Raft-Cluster");
  if (!named || named == node.cluster_id || named == node.former) {
    return {.body = body.text()};
  }
  body.add("error", std::string("other_cluster"));
  return {.status = 421, .body = body.text()};
}

// Answers each request but that for the status with a success.
std::vector<ScriptedServer::Script> playing(const Node& node) {
  return {[node](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      HttpResponse response = request->target == "/v1/status"
                                  ? status_of(node, *request)
                                  : HttpResponse{.body = "{}"};
      if (node.closes) response.headers = {{"Connection", "close"}};
      connection.send(bytes_of(response));
      if (node.closes) return;
    }
  }};
}

// Returns nodes that are not of the cluster of `Node{}`.
std::vector<Node> strangers() {
  return {{.cluster_id = "other"},
          {.log_origin = "0-2"},
          {.log_origin = "0-2", .closes = true},
          {.log_origin = "", .base_port = 8000}};
}

// True if a client that has written to `first` goes on with `second`, which has
// taken over the address.
bool moves(const Node& first, const Node& second, std::int64_t timeout_ms) {
  const ReservedPort port;
  std::optional<Client> client;
  // On a busy machine, a short timeout may not suffice.
  wait_until("a write to the first node", [&] {
    const ScriptedServer server(playing(first), port.address());
    client.emplace(std::vector{port.address()}, timeout_ms);
    return client->put("k", "1").outcome == Outcome::kDone;
  });
  const ScriptedServer server(playing(second), port.address());
  client->put("k", "2");
  return !lines_with(server, "PUT").empty();
}

TEST(addresses_of_two_clusters_are_refused) {
  for (const Node& stranger : strangers()) {
    const ScriptedServer one(playing({}));
    const ScriptedServer other(playing(stranger));
    Reply reply;

    // On a busy machine, a node may be too late for the round.
    wait_until("a refusal", [&] {
      reply = Client({one.address(), other.address()}, kLongMs).get("k");
      return reply.outcome != Outcome::kDone;
    });

    ASSERT_EQUAL(Outcome::kNotExecuted, reply.outcome);
    expect_part("belong to two clusters", reply.message);
  }
}

TEST(a_cluster_that_was_silent_at_first_gets_no_request) {
  for (const Node& stranger : strangers()) {
    const ReservedPort port;
    const ReservedPort later;
    std::optional<Client> client;
    wait_until("a write to the first cluster", [&] {
      const ScriptedServer one(playing({}), port.address());
      client.emplace(std::vector{port.address(), later.address()}, kShortMs);
      return client->put("k", "1").outcome == Outcome::kDone;
    });
    const ScriptedServer other(playing(stranger), later.address());

    CPPUNIT_ASSERT(client->put("k", "2").outcome != Outcome::kDone);
    CPPUNIT_ASSERT(client->get("k").outcome != Outcome::kDone);

    ASSERT_EQUAL(0U, lines_with(other, "PUT").size());
    ASSERT_EQUAL(0U, lines_with(other, "GET /v1/kv").size());
  }
}

TEST(another_cluster_at_the_only_address_gets_no_request) {
  for (const Node& stranger : strangers()) {
    CPPUNIT_ASSERT(!moves({}, stranger, kShortMs));
  }
}

// Its next step may be to found a new cluster.
TEST(a_node_that_has_lost_its_log_gets_no_request) {
  CPPUNIT_ASSERT(!moves({}, {.log_origin = "", .commit_index = 0}, kShortMs));
}

// A node that was just restored has entries, but no origin yet.
TEST(a_node_whose_origin_is_still_open_gets_no_request) {
  CPPUNIT_ASSERT(!moves({}, {.log_origin = ""}, kShortMs));
}

// Otherwise each idle client would take a place at every node.
TEST(a_client_keeps_only_the_connection_that_it_has_used) {
  std::atomic<int> open = 0;
  const ScriptedServer::Script counting = [&](auto& connection) {
    ++open;
    playing({}).front()(connection);
    --open;
  };
  const ScriptedServer one({counting});
  const ScriptedServer other({counting});
  Client client({one.address(), other.address()}, kLongMs);

  wait_until("a request with only one connection", [&] {
    return client.put("k", "v").outcome == Outcome::kDone && open == 1;
  });
}

TEST(the_same_data_is_the_same_cluster_even_with_other_members) {
  CPPUNIT_ASSERT(moves({}, {.base_port = 8000}, kLongMs));
  CPPUNIT_ASSERT(moves({}, {.closes = true}, kLongMs));
}

TEST(a_restored_cluster_takes_the_place_of_its_original) {
  const Node restored{
      .cluster_id = "new", .log_origin = "7-2", .former = "old"};

  CPPUNIT_ASSERT(moves({.cluster_id = "old"}, restored, kLongMs));
  CPPUNIT_ASSERT(!moves(restored, {.cluster_id = "old"}, kShortMs));
}

// Its backup may be that of any built-in cluster.
TEST(a_restored_built_in_cluster_must_have_a_member_of_the_original) {
  Node restored{
      .cluster_id = "local-7", .log_origin = "7-2", .former = "local"};

  CPPUNIT_ASSERT(moves({}, restored, kLongMs));
  restored.base_port = 8000;
  CPPUNIT_ASSERT(!moves({}, restored, kShortMs));
}

TEST(a_node_that_waits_to_join_is_no_second_cluster) {
  const ScriptedServer member(playing({}));
  const ScriptedServer joining(
      playing({.log_origin = "", .base_port = 8000, .commit_index = 0}));

  const Reply reply =
      Client({joining.address(), member.address()}, kLongMs).put("k", "v");

  ASSERT_EQUAL(Outcome::kDone, reply.outcome);
}

}  // namespace raft::client_one_cluster_test
