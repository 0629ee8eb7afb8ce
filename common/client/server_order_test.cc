// The order in which a client asks its servers, before and after failures.
#include "common/client/server_order.h"

#include <optional>

#include "common/client/client.h"
#include "tests/support/equal.h"
#include "tests/support/http_script.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::server_order_test {

struct Fixture : Test {
  // Returns the servers of a new request's first round, one letter each.
  std::string first_round(std::size_t random) {
    order_.begin_request(random, now_);
    std::string round;
    for (int i = 0; i < 3; ++i) round += order_.next();
    return round;
  }

  ServerOrder order_{{"a", "b", "c"}};
  TimePoint now_ = {};
};

TEST(healthy_servers_take_turns_before_one_that_has_failed) {
  order_.note_failure("a", now_);

  ASSERT_EQUAL("bca", first_round(0));
  ASSERT_EQUAL("cba", first_round(1));
}

// That server has the state of a list's earlier pages.
TEST(one_request_can_begin_at_a_certain_server) {
  order_.begin_next_request_at("c");

  ASSERT_EQUAL("cab", first_round(0));
  ASSERT_EQUAL("abc", first_round(0));
}

TEST(the_latest_failure_comes_last) {
  order_.note_failure("b", now_);
  now_ += std::chrono::seconds(1);
  order_.note_failure("a", now_);

  ASSERT_EQUAL("cba", first_round(0));
}

TEST(a_failure_is_forgotten_after_a_success_or_after_a_while) {
  order_.note_failure("a", now_);
  order_.note_failure("b", now_);

  order_.note_success("b");
  ASSERT_EQUAL("bca", first_round(0));
  now_ += ServerOrder::kFailureMemory;
  ASSERT_EQUAL("abc", first_round(0));
}

TEST(a_last_resort_stays_last_however_much_time_passes) {
  order_.make_last_resort("a");
  order_.note_failure("a", now_);
  now_ += 2 * ServerOrder::kFailureMemory;
  order_.note_failure("b", now_);

  ASSERT_EQUAL("cba", first_round(0));
}

// A client asks its leader, or follows a redirect, without calling next().
TEST(a_server_that_fails_out_of_turn_is_left_out_of_the_round) {
  order_.begin_request(0, now_);

  order_.note_failure("a", now_);

  ASSERT_EQUAL("b", order_.next());
}

// Tells its status, and hangs up on any other request. It never says that it is
// ready, because a client that hears this late forgets an earlier failure.
void tell_only_the_status(ScriptedServer::Connection& connection) {
  if (connection.drop_head("GET /v1/status ")) {
    connection.send(
        bytes_of({.body = R"({"id":2,"cluster_id":"c","commit_index":1})"}));
  }
  receive_request(connection);
}

TEST(a_client_and_its_copies_avoid_a_server_that_has_failed) {
  const ScriptedServer broken({tell_only_the_status});
  const ScriptedNode healthy({answering_always({.body = "{}"})});
  std::optional<Client> client;
  // Each try has a new client, because one whose opening round the server has
  // missed avoids it from the start.
  wait_until("a read at the broken server", [&] {
    client.emplace(std::vector{broken.address(), healthy.address()}, 60'000);
    client->get("k");
    return !lines_with(broken, "GET /v1/kv/k").empty();
  });

  for (int i = 0; i < 20; ++i) {
    ASSERT_EQUAL(Outcome::kDone, client->get("k").outcome);
    ASSERT_EQUAL(Outcome::kDone, client->with_timeout(60'000).get("k").outcome);
  }

  ASSERT_EQUAL(1U, lines_with(broken, "GET /v1/kv/k").size());
}

}  // namespace raft::server_order_test
