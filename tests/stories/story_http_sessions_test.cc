// Exactly once (§8), from outside: a client that repeats a write gets the first
// answer again, on whatever node, and whatever has died meanwhile.
#include <string>

#include "common/api/stamp_clock.h"
#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_http_sessions_test {

using namespace std::string_literals;

constexpr std::uint64_t kNodes = 3;

constexpr Stamp kHalfAMinute = 30'000'000;

// The first write of a client, which puts its name.
HttpRequest first_write(const std::string& client, Stamp stamp) {
  HttpRequest request = in_session(put_request("k", client), client, 1);
  request.headers.emplace_back("Raft-Since", std::to_string(stamp));
  return request;
}

struct Fixture : Test {
  TestCluster cluster_{RAFT_STAGE, {.nodes = kNodes}};
  HttpCluster http_{cluster_};
};

// kv_store_session_test.cc has more of both.
TEST(a_forgotten_client_and_a_serial_that_is_behind_are_refused) {
  http_.start();
  http_.expect("409 session_expired unknown",
               in_session(put_request("k", "v"), "c", 2));
  http_.expect("200 ok", in_session(put_request("k", "1"), "c", 1));
  http_.expect("200 ok", in_session(put_request("k", "5"), "c", 5));  // a gap
  for (const std::uint64_t serial : {1, 2, 4}) {
    // It may be a repeat, as after a pipeline that has lost its answers.
    http_.expect("409 stale_serial unknown",
                 in_session(put_request("k", "late"), "c", serial));
  }
  CPPUNIT_ASSERT(http_.value_at(http_.leader(), "k") == "5");
}

// kill -9, of the leader and then of all nodes at once.
TEST(sessions_outlive_the_death_of_the_leader_and_of_all) {
  http_.start();
  const HttpRequest write = in_session(put_request("k", "1"), "c", 1);
  const std::string answer = http_.ask_leader(write).body;
  http_.expect("200 ok", put_request("k", "2"));

  const NodeId leader = http_.leader();
  cluster_.node(leader).kill();
  if (!RAFT_HAS_ELECTIONS) {
    cluster_.node(leader).start();
  }
  CPPUNIT_ASSERT_EQUAL(answer, http_.ask_leader(write).body);
  if (!cluster_.node(leader).is_running()) cluster_.node(leader).start();

  for (NodeId id = 1; id <= kNodes; ++id) cluster_.node(id).kill();
  for (NodeId id = 1; id <= kNodes; ++id) cluster_.node(id).start();
  CPPUNIT_ASSERT_EQUAL(answer, http_.ask_leader(write).body);
  CPPUNIT_ASSERT(http_.value_at(http_.leader(), "k") == "2");
  http_.expect("200 ok", in_session(put_request("k", "3"), "c", 2));
}

// Alice's retry comes after 10,000 other clients, so her session is evicted.
TEST(a_retry_after_an_eviction_overwrites_nothing_k_09) {
  TestCluster single(RAFT_STAGE, {.nodes = 1});
  const HttpCluster http(single);
  http.start();
  const HttpRequest alice = first_write("alice", stamp_of_now());
  http.expect("200 ok", alice);
  constexpr int kPipelined = 250;
  for (int first = 0; first < 10'000; first += kPipelined) {
    const auto other = [&](int number) {
      return in_session(put_request("k", "other"), std::to_string(number), 1);
    };
    HttpConnection connection = http.send(1, other(first));
    for (int i = 1; i < kPipelined; ++i) {
      CPPUNIT_ASSERT(connection.send(other(first + i), deadline_in_ms(60'000)));
    }
    for (int i = 0; i < kPipelined; ++i) {
      CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of_next(connection));
    }
  }

  http.expect("409 session_expired unknown", alice);
  CPPUNIT_ASSERT(http.value_at(1, "k") == "other");

  // A client without a stamp is now refused, and told the header to send.
  const JsonObject refusal =
      json_of(http.ask_leader(in_session(put_request("k", "v"), "bob", 1)));
  const Stamp fresh = refusal.number("since").value();
  expect_part("Raft-Since: " + std::to_string(fresh),
              refusal.string("message").value());
  http.expect("200 ok", first_write("carol", fresh));
  CPPUNIT_ASSERT_EQUAL(
      printed(""),
      run_client(RAFT_STAGE, single.client_address(1), {"put", "k", "v"}));
}

// Otherwise one wrong clock could raise the floor above all right ones.
TEST(a_stamp_far_ahead_of_the_servers_clock_is_refused) {
  http_.start();

  const HttpResponse refusal =
      http_.ask_leader(first_write("alice", stamp_of_now() + kHalfAMinute));

  CPPUNIT_ASSERT_EQUAL("409 stamp_too_high unknown"s, summary_of(refusal));
  CPPUNIT_ASSERT(http_.value_at(http_.leader(), "k") == std::nullopt);
  http_.expect("200 ok",
               first_write("bob", json_of(refusal).number("since").value()));
}

}  // namespace raft::story_http_sessions_test
